"""An asyncio event loop whose clock and timers are the simulator's."""

import asyncio
import math
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from contextvars import Context, copy_context
from functools import cached_property
from random import Random
from types import CoroutineType
from typing import Any, NoReturn, cast

from .errors import LIKELY_BUGS, describe, lines_of, main_cause, note_swallowed, report_uncaught
from .identity import StandIn, next_serial
from .monitor import Lines, monitor

STEPS_PER_CALLBACK = 20


def _hash_by_serial(self: Any) -> int:
    """Unlike `serial_of`, this does not keep the future alive, of which a run can have a great many."""
    if not hasattr(self, "_serial"):
        self._serial = next_serial()
    return self._serial


class Future(asyncio.Future[Any], metaclass=StandIn):
    __hash__ = _hash_by_serial


class Task(asyncio.Task[Any]):
    __hash__ = _hash_by_serial


def to_ms(seconds: object) -> float:
    if not isinstance(seconds, int | float) or seconds != seconds:
        monitor.halt(f"A time must be a number of seconds, but this one is {seconds!r:.40}.")
    # Rounding up to the simulator's microseconds keeps a sleep from ending before its deadline.
    return math.ceil(min(max(seconds, 0), 2**31) * 1e6 - 1e-3) / 1000


class Handle:
    lines: Lines = ()
    _is_cancelled = False

    def __init__(self, callback: Callable[..., object], args: tuple[Any, ...], context: Context | None) -> None:
        self._callback = callback
        self._args = args
        self._context = copy_context() if context is None else context

    def cancel(self) -> None:
        self._is_cancelled = True

    def cancelled(self) -> bool:
        return self._is_cancelled

    def run(self) -> None:
        if self._is_cancelled:
            return
        try:
            result = self._context.run(self._callback, *self._args)
            if isinstance(result, CoroutineType):
                name = result.__name__
                monitor.report(f"A callback is never awaited; pass lambda: asyncio.create_task({name}()).", self.lines)
        except BaseException as error:
            report_uncaught(error, self.lines)


class TimerHandle(Handle):
    def start(self, loop: "SimulatedLoop", delay: float) -> None:
        self.lines = monitor.lines()
        self._loop = loop
        self._id = loop.expect(self.run)
        monitor.emit("timer", self.lines, self._id, to_ms(delay))
        self._when = loop.time() + delay

    def when(self) -> float:
        return self._when

    def cancel(self) -> None:
        super().cancel()
        if self._loop.expected.pop(self._id, None):
            monitor.emit("cancel", (), self._id)


class SimulatedLoop(asyncio.AbstractEventLoop):
    """One machine's loop, from a start to the next crash."""

    def __init__(self, seed: float) -> None:
        self.uptime_ms = 0.0
        self.date_ms = 0
        self.expected: dict[int, Callable[..., object]] = {}
        self._seed = seed
        self._last_id = 0
        self._ready: deque[Handle] = deque()
        # Held strongly, or the garbage collector would decide when a forgotten task ends.
        self._tasks: dict[int, asyncio.Task[Any]] = {}
        self._ended: list[asyncio.Task[Any]] = []

    @cached_property
    def random(self) -> Random:
        return Random(self._seed)

    @cached_property
    def entropy(self) -> Random:
        return Random(self._seed + 1)

    def expect(self, callback: Callable[..., object]) -> int:
        """Returns the id under which the judge will report the end of a timer, a call or a sync."""
        self._last_id += 1
        self.expected[self._last_id] = callback
        return self._last_id

    def run_until_idle(self) -> None:
        while self._ready and not monitor.is_halted:
            monitor.steps_left -= STEPS_PER_CALLBACK
            self._ready.popleft().run()
        while self._ended:
            self._check_outcome(self._ended.pop())

    def _check_outcome(self, task: asyncio.Task[Any]) -> None:
        is_unnoticed = getattr(task, "_log_traceback", False)
        if task.cancelled() or (error := task.exception()) is None:
            return
        error = main_cause(error)
        if is_unnoticed and isinstance(error, (*LIKELY_BUGS, AssertionError)):
            report_uncaught(error)
        note_swallowed(error)
        # Any other exception may be meant for code that awaits the task later, or that no longer needs its result.
        if is_unnoticed and monitor.is_recorded and (lines := lines_of(error)):
            monitor.suspect(f"While nothing awaits it, a task ends with {describe(error)}", lines)

    def _on_task_done(self, task: asyncio.Task[Any]) -> None:
        self._ended.append(self._tasks.pop(id(task)))

    def close(self) -> None:
        for task in list(self._tasks.values()):
            with suppress(BaseException):
                cast(Any, task.get_coro()).close()

    def time(self) -> float:
        return self.uptime_ms / 1000

    def call_soon(self, callback: Callable[..., object], *args: Any, context: Context | None = None) -> Any:
        handle = Handle(callback, args, context)
        self._ready.append(handle)
        return handle

    def call_later(self, delay: float, callback: Any, *args: Any, context: Context | None = None) -> Any:
        handle = TimerHandle(callback, args, context)
        handle.start(self, delay)
        return handle

    def call_at(self, when: float, callback: Any, *args: Any, context: Context | None = None) -> Any:
        return self.call_later(when - self.time(), callback, *args, context=context)

    def create_future(self) -> Future:
        return Future(loop=self)

    def create_task(self, coro: Any, *, name: str | None = None, **options: Any) -> Task:
        task = Task(coro, loop=self, name=name or f"Task-{next_serial()}", **options)
        self._tasks[id(task)] = task
        task.add_done_callback(self._on_task_done)
        return task

    def run_in_executor(self, executor: Any, func: Any, *args: Any) -> NoReturn:
        monitor.halt("A simulated machine has no threads; call the function directly, or use asyncio.create_task.")

    def run_forever(self) -> NoReturn:
        monitor.halt('The event loop is already running; make the function async, and use "await".')

    def run_until_complete(self, future: Any) -> NoReturn:
        self.run_forever()

    def call_exception_handler(self, context: dict[str, Any]) -> None:
        """asyncio calls this when garbage is collected, which is no part of a run."""

    def get_debug(self) -> bool:
        return False

    def is_running(self) -> bool:
        return True

    def is_closed(self) -> bool:
        return False


def running_loop() -> SimulatedLoop:
    return cast(SimulatedLoop, asyncio.get_running_loop())
