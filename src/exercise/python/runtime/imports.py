"""Decides what a solution may import, and gives each machine its own copy of every module's namespace."""

import sys
from collections.abc import Sequence
from types import ModuleType

import netsplit

from .monitor import monitor
from .standard_library import unavailable

_REMEDIES = {
    "use asyncio's tasks, locks and queues": ("threading", "_thread", "multiprocessing", "concurrent", "subprocess"),
    "use machine.call or machine.send": ("socket", "socketserver", "ssl", "select", "selectors"),
    "use machine.disk": ("sqlite3", "shelve", "dbm", "tempfile", "shutil"),
    "use asyncio.timeout": ("signal",),
}

# These depend on the real computer, or on state that all machines would share.
_OVERRIDES = {
    "uuid": {name: unavailable(f"uuid.{name}", "use uuid.uuid4") for name in ("uuid1", "uuid6", "uuid7", "getnode")},
    "os": {"getpid": unavailable("os.getpid", "use machine.id or uuid.uuid4")},
}


class _Messages(ModuleType):
    """Stands in for the generated types of an exercise's messages, so that a solution needs no file beside it."""

    Machine = netsplit.Machine
    __all__ = ("Machine",)

    def __getattr__(self, name: str) -> type:
        if "Body" not in name and "Answer" not in name:
            raise AttributeError(name)
        return dict


def _is_messages(name: str) -> bool:
    return name == "messages" or name.endswith("_messages")


def find_import_problem(name: str) -> str | None:
    package = name.partition(".")[0]
    if package == "netsplit" or _is_messages(package):
        return None
    if package in sys.stdlib_module_names:
        remedy = next((remedy for remedy, packages in _REMEDIES.items() if package in packages), None)
    else:
        remedy = "keep the code in one file, and use only the standard library"
    return remedy and f'A simulated machine cannot import "{name}"; {remedy}.'


class Importer:
    """One machine's `__import__`. What the solution stores on a module is neither shared nor kept after a crash."""

    def __init__(self) -> None:
        self._copies: dict[str, ModuleType] = {}

    def __call__(
        self, name: str, globals: object = None, locals: object = None, fromlist: Sequence[str] = (), level: int = 0
    ) -> ModuleType:
        if problem := find_import_problem("." * level + name):
            if name.partition(".")[0] in sys.stdlib_module_names:
                monitor.halt(problem)
            raise ModuleNotFoundError(problem)
        if _is_messages(name):
            return _Messages(name)
        module = __import__(name, fromlist=fromlist)
        copy = self._copies.setdefault(module.__name__, ModuleType(module.__name__))
        vars(copy).update(vars(module) | _OVERRIDES.get(module.__name__, {}) | vars(copy))
        return copy
