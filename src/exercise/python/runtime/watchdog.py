"""Ends the process if the solution hangs inside a built-in or fills the memory, or if the judge is gone."""

import faulthandler
import os
import signal
import sys
import threading
from contextlib import suppress
from time import process_time, sleep
from typing import NoReturn

from . import wire
from .monitor import lines_on_stack

TICK_SECONDS = 0.05
MAX_CPU_SECONDS = 3
# Ticks are counted instead of time, which also passes while the computer sleeps.
MAX_BLOCKED_TICKS = 200
PR_SET_PDEATHSIG = 1


def _resident_bytes() -> int:
    if sys.platform == "win32":
        import ctypes

        # PROCESS_MEMORY_COUNTERS is two DWORDs and eight sizes, of which the second is the working set.
        counters = (ctypes.c_size_t * (8 // ctypes.sizeof(ctypes.c_size_t) + 8))()
        ctypes.windll.kernel32.K32GetProcessMemoryInfo(ctypes.c_void_p(-1), counters, ctypes.sizeof(counters))
        return counters[-7]
    import resource

    # On Linux, `ru_maxrss` starts at the size of the parent process.
    with suppress(OSError), open("/proc/self/statm", "rb") as sizes:
        return int(sizes.read().split()[1]) * resource.getpagesize()
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)


def _ask_kernel_for_limits(max_bytes: int) -> None:
    """A built-in that holds the interpreter's lock, such as a regular expression, keeps our thread from running."""
    if sys.platform != "win32":
        import resource

        # This prints the stack, from which the judge takes the line, and then lets the signal end the process.
        faulthandler.register(signal.SIGPROF, wire.outgoing, chain=True)
        signal.setitimer(signal.ITIMER_PROF, MAX_CPU_SECONDS)
        with suppress(ValueError, OSError):
            resource.setrlimit(resource.RLIMIT_DATA, (2 * max_bytes, 2 * max_bytes))
    if sys.platform == "linux":
        with suppress(ImportError, OSError, AttributeError):
            import ctypes

            ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


class Watchdog:
    def __init__(self, max_bytes: int) -> None:
        self.request: object = None
        """What is being served, or None while the process waits for the judge."""
        self._max_bytes = max_bytes
        self._main_thread = threading.get_ident()
        _ask_kernel_for_limits(max_bytes)
        threading.Thread(target=self._watch, args=(os.getppid(),), daemon=True).start()

    def _stop(self, reason: str) -> NoReturn:
        lines = lines_on_stack(sys._current_frames()[self._main_thread])
        wire.give_up(reason, next(iter(lines), None))

    def _watch(self, parent: int) -> NoReturn:
        request, cpu_at_start, ticks = None, 0.0, 0
        while sys.platform == "win32" or os.getppid() == parent:
            sleep(TICK_SECONDS)
            if sys.platform != "win32":
                signal.setitimer(signal.ITIMER_PROF, MAX_CPU_SECONDS)
            if self.request is None or self.request is not request:
                request, cpu_at_start, ticks = self.request, process_time(), 0
            ticks += 1
            cpu_seconds = process_time() - cpu_at_start
            if _resident_bytes() > self._max_bytes:
                self._stop("memory")
            if cpu_seconds > MAX_CPU_SECONDS:
                self._stop("hang")
            if ticks > MAX_BLOCKED_TICKS and self._is_blocked():
                self._stop("blocked")
        os._exit(1)

    def _is_blocked(self) -> bool:
        """On a busy computer the solution may merely be slow, but then it still gets some CPU time."""
        before = process_time()
        sleep(2)
        return process_time() - before < 0.001 and self.request is not None
