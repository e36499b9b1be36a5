"""Points out a task that waits for a lock which it holds itself. Its story would otherwise show only silence."""

import asyncio
import functools
import weakref
from typing import Any

from .monitor import monitor

SELF_DEADLOCK = "This task waits for a lock that it already holds; an asyncio.Lock is not reentrant."


def watch_locks() -> None:
    real_acquire = asyncio.Lock.acquire

    @functools.wraps(real_acquire)
    async def acquire(self: Any) -> bool:
        task = asyncio.current_task()
        if task is not None and self.locked() and self._holder() is task:
            monitor.suspect(SELF_DEADLOCK, monitor.lines())
        await real_acquire(self)
        # A strong reference would keep the task's exception from being reported as lost.
        self._holder = weakref.ref(task) if task else _nobody
        return True

    type.__setattr__(asyncio.Lock, "acquire", acquire)


def _nobody() -> None:
    return None
