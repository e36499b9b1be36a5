"""Answers each event from the judge with its effects."""

import asyncio
import gc
import os
import signal
import sys
import warnings
from types import ModuleType
from typing import Any, NoReturn

from . import wire
from .console import Console, shorten_logged_tracebacks
from .deadlock import watch_locks
from .errors import SOLUTION_MODULE, lines_of, report_uncaught
from .identity import restart_serials
from .imports import SOLUTION_PATH
from .inspection import Inspector
from .loop import SimulatedLoop
from .machine import Machine
from .missing_await import note_warning
from .monitor import MAX_STEPS_PER_EVENT, Halt, monitor
from .real_world import guard_real_world
from .shared_state import remember_settings
from .solution import Solution, UnusableError
from .standard_library import simulate_standard_library
from .watchdog import Watchdog

# Cycles are collected between runs if possible, because a weak reference would show the solution when it happens.
MAX_NEW_OBJECTS_BEFORE_RUN = 20_000
MAX_NEW_OBJECTS = 60_000


def _collect_garbage_beyond(new_objects: int) -> None:
    if gc.get_count()[0] > new_objects:
        gc.collect()


class Incarnation:
    """One machine, from a start to the next crash."""

    def __init__(self, solution: Solution, id: str, date_ms: int, options: dict[str, Any]) -> None:
        self.loop = SimulatedLoop(options["seed"])
        self._solution = solution
        self._module = ModuleType(SOLUTION_MODULE)
        self._console = Console(date_ms)
        self._inspector = Inspector()
        self._machine = Machine(id, options["peers"], options["disk"], self.loop, self._inspector)
        self._is_state_judged = options["isStateJudged"]
        self._is_state_shown = options["isStateShown"]

    def handle(self, kind: str, args: list[Any]) -> wire.Reply:
        monitor.start_event()
        monitor.before_effect = self._inspector.publish_shown if self._is_state_shown else None
        asyncio._set_running_loop(self.loop)
        self._console.activate()
        # `dataclasses`, `typing` and `pickle` look a class's module up by its name.
        sys.modules[SOLUTION_MODULE] = self._module
        try:
            self._dispatch(kind, args)
            self.loop.run_until_idle()
            if self._is_state_judged and not monitor.is_halted:
                self._inspector.publish_judged()
            elif self._is_state_shown:
                self._inspector.publish_shown()
            self._console.flush()
        except BaseException as error:
            # Without a line of the solution in its traceback, the error is the runtime's own.
            if not (monitor.is_halted or isinstance(error, Halt) or lines_of(error)):
                raise
            report_uncaught(error)
        monitor.is_halted = True
        asyncio._set_running_loop(None)
        return MAX_STEPS_PER_EVENT - monitor.steps_left, monitor.effects

    def _dispatch(self, kind: str, args: list[Any]) -> None:
        match kind:
            case "message":
                self._machine._receive(*args)
            case "done":
                self.loop.finish(*args)
            case "tick":
                self.loop.tick(*args)
            case "boot":
                self._machine._start(lambda: self._solution.evaluate(self._module, self._after_statement))

    def _after_statement(self, line: int) -> None:
        if self._is_state_judged and monitor.before_effect:
            self._inspector.publish_shown(line)


class Server:
    def __init__(self) -> None:
        self._solutions: list[Solution] = []
        self._machines: dict[str, Incarnation] = {}
        self._restore_settings = remember_settings()

    def answer(self, request: list[Any]) -> wire.Reply:
        if request[0] == "load":
            return self._load(request[1])
        kind, id, uptime_ms, date_ms, *args = request
        if kind == "boot":
            self._boot(id, date_ms, args[0])
        machine = self._machines[id]
        machine.loop.uptime_ms, machine.loop.date_ms = uptime_ms, date_ms
        return machine.handle(kind, args)

    def _load(self, text: str) -> wire.Reply:
        try:
            self._solutions.append(Solution(text))
        except UnusableError as error:
            return None, *error.args
        return (len(self._solutions) - 1,)

    def _boot(self, id: str, date_ms: int, options: dict[str, Any]) -> None:
        for other in list(self._machines):
            if other == id or options["startsRun"]:
                self._machines.pop(other).loop.crash()
        if options["startsRun"]:
            restart_serials()
            self._restore_settings()
            _collect_garbage_beyond(MAX_NEW_OBJECTS_BEFORE_RUN)
            monitor.is_recorded = options["isRecorded"]
            sys.set_coroutine_origin_tracking_depth(2 if monitor.is_recorded else 0)
        self._machines[id] = Incarnation(self._solutions[options["solution"]], id, date_ms, options)


def serve(max_memory_mb: int) -> NoReturn:
    # Ctrl+c is for the tutor, which decides whether the judge goes on.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    watchdog = Watchdog(max_memory_mb * 2**20)
    try:
        wire.detach_standard_streams()
        simulate_standard_library()
        shorten_logged_tracebacks()
        guard_real_world()
        watch_locks()
        sys.argv = [SOLUTION_PATH]
        sys.unraisablehook = lambda _: None
        warnings.simplefilter("always")
        warnings.showwarning = note_warning
        # Garbage is collected only between events, when its finalizers cannot affect a run.
        gc.disable()
        gc.freeze()
        server = Server()
        wire.reply(())
        for request in wire.requests():
            watchdog.request = request
            reply = server.answer(request)
            # Waiting for the judge to read a long reply is no fault of the solution.
            watchdog.request = None
            wire.reply(reply)
            _collect_garbage_beyond(MAX_NEW_OBJECTS)
    except BaseException as error:
        wire.give_up(
            "memory" if isinstance(error, MemoryError) else f"{type(error).__name__} in netsplit: {error}", None
        )
    os._exit(0)
