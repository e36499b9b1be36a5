"""Serial numbers in place of addresses, so that a set of objects has the same order whenever a run is repeated."""

from itertools import count
from typing import Any

_serials = count(1)
# Holds each object, so that its address is not used again during the run.
_known: dict[int, tuple[int, object]] = {}


def restart_serials() -> None:
    global _serials
    _serials = count(1)
    _known.clear()


def next_serial() -> int:
    return next(_serials)


def serial_of(value: object) -> int:
    if id(value) not in _known:
        _known[id(value)] = (next_serial(), value)
    return _known[id(value)][0]


def hash_by_serial(cls: Any) -> Any:
    if cls.__hash__ is object.__hash__:
        cls.__hash__ = serial_of
    return cls


class StandIn(type):
    """The metaclass of a class that replaces its base, and so has to accept the base's instances and subclasses."""

    def __instancecheck__(cls, value: object) -> bool:
        return issubclass(type(value), cls)

    def __subclasscheck__(cls, other: type) -> bool:
        base = cls.__mro__[1]
        return super().__subclasscheck__(other) if isinstance(base, StandIn) else issubclass(other, base)
