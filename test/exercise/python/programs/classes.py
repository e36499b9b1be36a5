import abc
import asyncio
import collections
import copy
import dataclasses
import enum
import functools
import pickle
import random
import time
import typing
import weakref


@dataclasses.dataclass
class Entry:
    term: int
    next: "Entry | None" = None


class Described:
    def describe(self):
        return f"<{self}>"


async def a_mixin_keeps_the_equality_of_a_later_base():
    class Key(Described, collections.namedtuple("Key", "a b")):
        pass

    class Name(Described, str):
        pass

    print(len({Key(1, 2), Key(1, 2), (1, 2)}), {"x": 1}[Name("x")], len({Described(), Described()}))


async def a_mixin_does_not_make_a_list_hashable():
    class Log(Described, list):
        pass

    try:
        hash(Log())
    except TypeError as error:
        print(error)


async def a_mixin_keeps_the_hash_of_an_enum_and_of_a_frozen_dataclass():
    class Role(Described, enum.StrEnum):
        LEADER = enum.auto()

    @dataclasses.dataclass(frozen=True, slots=True, order=True)
    class Stamp:
        time: int

    class Both(Described, Stamp):
        pass

    print({"leader": 1}[Role.LEADER], Role("leader").describe(), len({Both(1), Both(1)}), Stamp(1) < Stamp(2))


async def a_dataclass_matches_a_runtime_protocol():
    @typing.runtime_checkable
    class Closable(typing.Protocol):
        def close(self): ...

    @dataclasses.dataclass
    class File:
        def close(self): ...

    print(isinstance(File(), Closable), issubclass(File, Closable), isinstance(Entry(1), Closable))


async def own_classes_can_be_pickled_and_copied():
    await asyncio.sleep(0.01)
    entry = Entry(1, Entry(2))
    print(pickle.loads(pickle.dumps(entry)) == entry, copy.deepcopy(entry), dataclasses.asdict(entry))
    print(typing.get_type_hints(Entry)["next"] == Entry | None)


async def an_object_is_finalized_with_its_last_reference():
    class Session:
        def __del__(self):
            print("finalized")

    session = Session()
    sessions = weakref.WeakSet([session])
    print(len(sessions), id(session) == id(session), id(session) == id(sessions))
    del session
    print(len(sessions))


async def metaclasses_and_class_decorators_work():
    registry = {}

    class Store(abc.ABC):
        """A place for values."""

        def __init_subclass__(cls, name):
            registry[name] = cls

        @abc.abstractmethod
        def get(self): ...

    @functools.cache
    class Memory(Store, name="memory"):
        __slots__ = ()

        def get(self):
            """Gets."""
            return super().get()

    print(Memory() is Memory(), list(registry), Store.__doc__, Memory().get.__doc__, Store.__abstractmethods__)


async def patterns_match_classes():
    class Vote(typing.NamedTuple):
        term: int
        granted: bool = True

    for value in Vote(1), Entry(2), {"term": 3}:
        match value:
            case Vote(term, True) | Entry(term, None) | {"term": term}:
                print(type(value).__name__, term)


async def a_clock_that_a_class_stores_is_no_method():
    class Lease:
        clock = time.monotonic
        jitter = random.uniform
        calendar = time.gmtime

    print(Lease().clock() >= 0, Lease().jitter(1, 1), Lease().calendar(0).tm_year)


async def an_object_that_equals_a_string_finds_its_entry():
    class Name:
        def __eq__(self, other):
            return other == "a"

        def __hash__(self):
            return hash("a")

    print({"a": 1}[Name()], hash("a") == hash("a"), hash(1) == hash(1.0))


async def a_dataclass_that_refers_to_itself_has_a_hash():
    @dataclasses.dataclass(eq=False)
    class Link:
        next: object = None

    link = Link()
    before = hash(link)
    link.next = link
    print(hash(link) == before)
