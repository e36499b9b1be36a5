"""Gives the standard library the running machine's clocks and random numbers."""

import asyncio
import dataclasses
import datetime
import gc
import os
import random
import sys
import time
from collections.abc import Callable, Iterable
from types import ModuleType
from typing import Any

from .futures import Future, Task
from .identity import hash_by_serial
from .loop import finalize_async_generator, running_loop
from .monitor import unavailable


def _replace(module: ModuleType, **functions: Callable[..., object]) -> None:
    """Like the built-in functions that they replace, these do not turn into methods when a class stores them."""
    module.__dict__.update({name: staticmethod(function) for name, function in functions.items()})


def _set_class_methods(cls: type, **methods: Callable[..., object]) -> None:
    """Changes a built-in class, which `setattr` refuses to do. Python caches lookups, so call it before the first."""
    [attributes] = gc.get_referents(vars(cls))
    attributes.update({name: classmethod(method) for name, method in methods.items()})


def _simulate_time() -> None:
    gmtime, strftime = time.gmtime, time.strftime

    def calendar_time(seconds: float | None = None) -> time.struct_time:
        return gmtime(time.time() if seconds is None else seconds)

    def uptime_ns() -> int:
        return round(running_loop().uptime_ms * 1e6)

    _replace(
        time,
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
        _replace(time, **{name: lambda: running_loop().time(), f"{name}_ns": uptime_ns})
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

    _replace(random, **{name: delegate(name) for name in random.__all__ if name.islower()})
    # `uuid` and `secrets` draw from these. As on a real machine, `random.seed` does not affect them.
    _replace(os, urandom=lambda size: running_loop().entropy.randbytes(size))
    _replace(random, _urandom=os.urandom)
    random.Random.seed = seed_from_machine


def _has_text(value: Any) -> bool:
    options = getattr(type(value), "__dataclass_params__", None)
    if options and options.frozen and options.eq:
        value = tuple(getattr(value, field.name) for field in dataclasses.fields(value) if field.compare)
    return any(map(_has_text, value)) if isinstance(value, tuple | frozenset) else isinstance(value, str | bytes)


def salted_hash(value: object, /) -> int:
    """As in a real process, a string's hash differs between machines and after a restart.

    Sets and dicts use the unsalted one, and so a `__hash__` method must too.
    """
    is_salted = sys._getframe(1).f_code.co_name != "__hash__" and _has_text(value)
    return hash((hash(value), running_loop().hash_salt)) if is_salted else hash(value)


def _make_asyncio_repeatable() -> None:
    real_sleep, real_as_completed = asyncio.sleep, asyncio.as_completed

    async def sleep(delay: float, result: object = None) -> object:
        # A loop that polls with sleep(0) has to let time pass, as it would on a real machine.
        return await real_sleep(max(delay, 0.001), result)

    def as_completed(awaitables: Iterable[Any], *, timeout: float | None = None) -> object:
        # asyncio would start the coroutines in the order of their addresses.
        return real_as_completed([asyncio.ensure_future(each) for each in awaitables], timeout=timeout)

    asyncio.__dict__.update(sleep=sleep, as_completed=as_completed, Future=Future, Task=Task)
    if create_eager_task_factory := getattr(asyncio, "create_eager_task_factory", None):
        asyncio.__dict__.update(eager_task_factory=create_eager_task_factory(Task))
    for module in asyncio, asyncio.events:
        module.__dict__.update(new_event_loop=unavailable("asyncio.new_event_loop", "use asyncio.get_running_loop"))
    sys.set_asyncgen_hooks(finalizer=finalize_async_generator)
    # The subclasses of Future include the one that `gather` returns.
    futures = [cls for cls in asyncio.futures.Future.__subclasses__() if cls.__module__ == "asyncio.tasks"]
    for cls in (asyncio.Event, asyncio.Lock, asyncio.Condition, asyncio.Semaphore, asyncio.Queue, *futures):
        hash_by_serial(cls)


def simulate_standard_library() -> None:
    _simulate_time()
    _simulate_randomness()
    _make_asyncio_repeatable()
