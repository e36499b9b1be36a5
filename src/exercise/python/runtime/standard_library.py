"""Gives the standard library the running machine's clocks, random numbers and output."""

import asyncio
import datetime
import gc
import io
import logging
import os
import random
import sys
import time
from collections.abc import Callable, Iterable
from typing import Any, NoReturn

from .errors import without_addresses
from .identity import hash_by_serial
from .loop import Future, running_loop
from .monitor import monitor


def unavailable(name: str, remedy: str) -> Callable[..., NoReturn]:
    return lambda *_, **__: monitor.halt(f'A simulated machine has no "{name}"; {remedy}.')


class Output(io.TextIOBase):
    """Turns each printed line into a step of the story."""

    pending = ""

    def write(self, text: str) -> int:
        if not monitor.is_halted:
            self.pending += text
            if text.endswith("\n"):
                self.flush()
        return len(text)

    def flush(self) -> None:
        text, self.pending = self.pending, ""
        if text and not monitor.is_halted:
            monitor.emit("print", monitor.lines(), without_addresses(text[:1000].rstrip("\n")))


output = Output()


def _set_class_methods(cls: type, **methods: Callable[..., object]) -> None:
    """Changes a built-in class, which `setattr` refuses to do. Python caches lookups, so call it before the first."""
    [attributes] = gc.get_referents(vars(cls))
    attributes.update({name: classmethod(method) for name, method in methods.items()})


def _simulate_time() -> None:
    gmtime, strftime = time.gmtime, time.strftime

    def calendar_time(seconds: float | None = None) -> time.struct_time:
        return gmtime(time.time() if seconds is None else seconds)

    time.__dict__.update(
        time=lambda: running_loop().date_ms / 1000,
        time_ns=lambda: running_loop().date_ms * 1_000_000,
        gmtime=calendar_time,
        localtime=calendar_time,
        ctime=lambda seconds=None: time.asctime(calendar_time(seconds)),
        strftime=lambda format, moment=None: strftime(format, moment or calendar_time()),
        sleep=unavailable("time.sleep", 'write "await asyncio.sleep(seconds)"'),
        clock_gettime=unavailable("time.clock_gettime", "use time.time or time.monotonic"),
        clock_gettime_ns=unavailable("time.clock_gettime_ns", "use time.time or time.monotonic"),
    )
    for name in ("monotonic", "perf_counter", "process_time", "thread_time"):
        setattr(time, name, lambda: running_loop().time())
        setattr(time, f"{name}_ns", lambda: round(running_loop().uptime_ms * 1e6))
    # Subclasses would not do: `date()`, `min` and others yield the built-in classes, and `repr` shows a class's name.
    _set_class_methods(datetime.date, today=lambda cls: cls.fromtimestamp(time.time()))
    _set_class_methods(
        datetime.datetime,
        now=lambda cls, tz=None: cls.fromtimestamp(time.time(), tz),
        utcnow=lambda cls: cls.now(datetime.UTC).replace(tzinfo=None),
    )


def _simulate_randomness() -> None:
    def delegate(name: str) -> Callable[..., Any]:
        return lambda *args, **options: getattr(running_loop().random, name)(*args, **options)

    seed = random.Random.seed

    def seed_from_machine(self: random.Random, a: Any = None, version: int = 2) -> None:
        seed(self, os.urandom(16) if a is None else a, version)

    random.__dict__.update({name: delegate(name) for name in random.__all__ if name.islower()})
    # `uuid` and `secrets` draw from these. As on a real machine, `random.seed` does not affect them.
    os.urandom = random.__dict__["_urandom"] = lambda size: running_loop().entropy.randbytes(size)
    random.Random.seed = seed_from_machine


def _make_asyncio_repeatable() -> None:
    real_sleep, real_as_completed = asyncio.sleep, asyncio.as_completed

    async def sleep(delay: float, result: object = None) -> object:
        # A loop that polls with sleep(0) has to let time pass, as it would on a real machine.
        return await real_sleep(max(delay, 0.001), result)

    def as_completed(awaitables: Iterable[Any], *, timeout: float | None = None) -> object:
        # asyncio would start the coroutines in the order of their addresses.
        return real_as_completed([asyncio.ensure_future(each) for each in awaitables], timeout=timeout)

    asyncio.__dict__.update(sleep=sleep, as_completed=as_completed, Future=Future)
    # The subclasses of Future include the one that `gather` returns.
    futures = [cls for cls in asyncio.futures.Future.__subclasses__() if cls.__module__ == "asyncio.tasks"]
    for cls in (asyncio.Event, asyncio.Lock, asyncio.Condition, asyncio.Semaphore, asyncio.Queue, *futures):
        hash_by_serial(cls)


def _capture_output() -> None:
    sys.stdout = sys.stderr = output
    # All machines share the loggers, so handlers would pile up.
    logging.Logger.addHandler = lambda self, hdlr: None
    logging.Logger.callHandlers = lambda self, record: print(record.getMessage())


def reset_log_levels() -> None:
    for logger in logging.root.manager.loggerDict.values():
        if isinstance(logger, logging.Logger):
            logger.level = logging.NOTSET
    logging.root.setLevel(logging.WARNING)


def simulate_standard_library() -> None:
    _simulate_time()
    _simulate_randomness()
    _make_asyncio_repeatable()
    _capture_output()
