"""asyncio's own event loop, with the simulator's clock and timers in place of a selector."""

import asyncio
import weakref
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from contextvars import Context
from functools import cached_property
from itertools import count
from random import Random
from types import CoroutineType
from typing import Any, NoReturn, cast

from .errors import describe, is_likely_bug, lines_of, main_cause, report_uncaught, stop_if_out_of_memory
from .futures import Future, Task
from .monitor import Lines, monitor, unavailable
from .timers import TimerHandle, TimerQueue, to_ms

STEPS_PER_CALLBACK = 20


class SimulatedLoop(asyncio.BaseEventLoop):
    """One machine's loop, from a start to the next crash."""

    _ready: deque[Any]

    def __init__(self, seed: float) -> None:
        super().__init__()
        self.uptime_ms = 0.0
        self.date_ms = 0
        self.task_numbers = count(1)
        self.hash_salt = hash(seed)
        self._seed = seed
        self._ids = count(1)
        self._expected: dict[int, Callable[..., object] | TimerHandle] = {}
        self._timers = TimerQueue()
        self._clock_readings = 0
        # Held strongly, or the garbage collector would decide when a forgotten task ends.
        self._tasks: dict[int, Task] = {}
        self._failed: list[tuple[weakref.ref[Task], str, Lines, bool]] = []

    @cached_property
    def random(self) -> Random:
        return Random(self._seed)

    @cached_property
    def entropy(self) -> Random:
        return Random(self._seed + 1)

    def expect(self, callback: Callable[..., object] | TimerHandle) -> int:
        """Returns the id under which the judge will report the end of a timer, a call or a sync."""
        id = next(self._ids)
        self._expected[id] = callback
        return id

    def tick(self, id: int) -> None:
        cast(Callable[[], object], self._expected[id])()

    def finish(self, id: int, *outcome: object) -> None:
        expected = self._expected.pop(id)
        if isinstance(expected, TimerHandle):
            self._run_timers(expected)
        else:
            expected(*outcome)

    def _run_timers(self, fired: TimerHandle) -> None:
        """As in asyncio, all timers that are due run before any callback that they schedule."""
        due = self._timers.pop_due(max(round(self.uptime_ms * 1000), fired.due_us))
        self._ready.extend(due)
        if len(due) == 1:
            return
        for timer in due:
            self._stop_in_simulator(timer)
        # The timer from which each ready callback stems, so that the story credits its messages to the right request.
        origins, current = deque(timer.id for timer in due), fired.id
        while self._ready and not monitor.is_halted:
            if (origin := origins.popleft()) != current:
                current = origin
                monitor.effects.append(("resume", (), origin))
            self._run_next()
            origins.extend([origin] * (len(self._ready) - len(origins)))

    def run_until_idle(self) -> None:
        while self._ready and not monitor.is_halted:
            self._run_next()
        while self._failed:
            reference, description, lines, is_bug = self._failed.pop(0)
            if getattr(reference(), "_log_traceback", False):
                monitor.suspect(f"Before anything reads its result, a task ends with {description}", lines)
            elif is_bug:
                monitor.suspect(f"The code swallows {description}", lines)

    def _run_next(self) -> None:
        """`Handle._run` would throw the callback's result away, and so hide a coroutine that is never awaited."""
        monitor.steps_left -= STEPS_PER_CALLBACK
        handle = self._ready.popleft()
        if handle._cancelled:
            return
        try:
            result = handle._context.run(handle._callback, *handle._args)
        except BaseException as error:
            self.call_exception_handler({"message": "Exception in callback", "exception": error, "handle": handle})
            return
        if isinstance(result, CoroutineType):
            remedy = f"pass lambda: asyncio.create_task({result.__name__}())"
            monitor.report(f"A callback is never awaited; {remedy}.", getattr(handle, "lines", ()))

    def adopt(self, task: Task) -> None:
        self._tasks[id(task)] = task
        task.add_done_callback(self._on_task_done)

    def _on_task_done(self, task: Any) -> None:
        del self._tasks[id(task)]
        # `task.exception()` would count as retrieving it.
        if task._exception is None:
            return
        error = main_cause(task._exception)
        stop_if_out_of_memory(error)
        # Keeping the task or its exception would delay their finalizers, and a replay must not differ from its run.
        if monitor.is_recorded and (lines := lines_of(error)):
            self._failed.append((weakref.ref(task), describe(error), lines, is_likely_bug(error)))

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        # Between events, this is called for collected garbage, which is no part of a run.
        if not monitor.is_halted and self is asyncio._get_running_loop():
            stop_if_out_of_memory(context.get("exception"))
            super().call_exception_handler(context)

    def default_exception_handler(self, context: dict[str, Any]) -> None:
        """asyncio passes a `future` when the last reference to it goes, and nobody has retrieved its exception."""
        error = context.get("exception")
        if error is not None and "future" in context:
            error = main_cause(error)
            is_bug = is_likely_bug(error) or type(error) is AssertionError
            if is_bug and isinstance(context["future"], Task):
                report_uncaught(error)
            elif monitor.is_recorded and (lines := lines_of(error)):
                monitor.suspect(f"While nothing awaits it, a task ends with {describe(error)}", lines)
        elif error is not None and ("handle" in context or "context" in context):
            report_uncaught(error, getattr(context.get("handle"), "lines", ()))
        else:
            print(context.get("message"))

    def crash(self) -> None:
        """Call this while the code is halted, so that its `finally` blocks have no effect."""
        for task in list(self._tasks.values()):
            with suppress(BaseException):
                cast(Any, task.get_coro()).close()
        self._closed = True

    def time(self) -> float:
        self._clock_readings += 1
        return self.uptime_ms / 1000

    def call_later(self, delay: float, callback: Any, *args: Any, context: Context | None = None) -> TimerHandle:
        delay_ms = to_ms(delay)
        return self._start_timer(TimerHandle(self.time() + delay, callback, args, self, context), delay_ms)

    def call_at(self, when: float, callback: Any, *args: Any, context: Context | None = None) -> TimerHandle:
        delay_ms = to_ms(when - self.uptime_ms / 1000)
        return self._start_timer(TimerHandle(when, callback, args, self, context), delay_ms)

    def _start_timer(self, timer: TimerHandle, delay_ms: float) -> TimerHandle:
        timer.lines = monitor.lines()
        timer.id = self.expect(timer)
        self._timers.add(timer, round(self.uptime_ms * 1000), delay_ms, self._clock_readings)
        monitor.emit("timer", timer.lines, timer.id, delay_ms)
        return timer

    def _stop_in_simulator(self, timer: TimerHandle) -> None:
        if self._expected.pop(timer.id, None) is not None:
            monitor.emit("cancel", (), timer.id)

    def _timer_handle_cancelled(self, timer: TimerHandle) -> None:
        if timer.id in self._expected:
            self._timers.note_cancelled()
            self._stop_in_simulator(timer)

    def create_future(self) -> Future:
        return Future(loop=self)

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        if self.get_task_factory() is None:
            return Task(coro, loop=self, **options)
        return super().create_task(coro, **options)

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> NoReturn:
        monitor.halt("A simulated machine has no threads; call the function directly, or use asyncio.create_task.")

    def run_forever(self) -> NoReturn:
        monitor.halt('The event loop is already running; make the function async, and use "await".')

    def run_until_complete(self, future: Any) -> NoReturn:
        self.run_forever()

    def is_running(self) -> bool:
        return True

    def set_debug(self, enabled: bool) -> None:
        """Debug mode reads the real clock and the source files."""
        self._debug = False

    def _write_to_self(self) -> None:
        """`call_soon_threadsafe` calls this to wake a selector."""


def _refuse_unsupported_methods() -> None:
    remedies = {
        ("subprocess_", "set_default_executor"): "use asyncio's tasks",
        ("stop", "shutdown_", "add_signal_", "remove_signal_"): "remove this line, as netsplit stops the machine",
        ("add_", "remove_", "sock_", "connect_", "create_", "getaddrinfo", "getnameinfo", "sendfile", "start_tls"): (
            "use machine.call or machine.send"
        ),
    }
    for name in vars(asyncio.AbstractEventLoop).keys() - vars(SimulatedLoop).keys():
        if remedy := next((remedy for prefixes, remedy in remedies.items() if name.startswith(prefixes)), None):
            setattr(SimulatedLoop, name, unavailable(f"loop.{name}", remedy))


_refuse_unsupported_methods()


def running_loop() -> SimulatedLoop:
    return cast(SimulatedLoop, asyncio.get_running_loop())


def finalize_async_generator(generator: Any) -> None:
    """A generator in a reference cycle is collected between events, at a moment that differs from run to run."""
    if not monitor.is_halted:
        cast(Any, running_loop())._asyncgen_finalizer_hook(generator)
