"""Copies inspected values into JSON, with tags for what JSON lacks. python-state.ts reads them."""

import asyncio
import json
import math
from collections import deque
from collections.abc import Mapping, MappingView
from enum import Enum
from typing import Any

from .errors import SOLUTION_MODULE, without_addresses

MAX_DEPTH = 20


def _fields_of(value: Any) -> dict[str, object] | None:
    """None unless the value is a record, such as an instance of one of the solution's classes."""
    if isinstance(value, tuple):
        return dict(zip(names, value, strict=True)) if (names := getattr(value, "_fields", None)) else None
    if type(value).__module__ not in (SOLUTION_MODULE, "types") or isinstance(value, list | set | deque):
        return None
    slots = {name: getattr(value, name) for name in getattr(value, "__slots__", ()) if hasattr(value, name)}
    return slots | getattr(value, "__dict__", {})


def _copy(value: Any, parents: tuple[int, ...]) -> object:
    if value is None or type(value) in (str, int, bool):
        return value
    if isinstance(value, Enum):
        return value.value if isinstance(value.value, str) else value.name
    if isinstance(value, float):
        return value if math.isfinite(value) else {"[text]": str(value)}
    if id(value) in parents or len(parents) > MAX_DEPTH:
        return {"[text]": "circular" if id(value) in parents else "too deep"}
    parents = (*parents, id(value))
    if isinstance(value, asyncio.Queue):
        value = vars(value)["_queue"]
    fields = value if isinstance(value, (dict, Mapping)) else _fields_of(value)
    if fields is not None:
        if all(isinstance(key, str) for key in fields):
            return {key: _copy(item, parents) for key, item in fields.items()}
        return {"[map]": [[_copy(key, parents), _copy(item, parents)] for key, item in fields.items()]}
    if isinstance(value, list | tuple | deque | MappingView | set | frozenset):
        items = [_copy(item, parents) for item in value]  # pyright: ignore[reportGeneralTypeIssues]
        return {"[set]": items} if isinstance(value, set | frozenset) else items
    has_text = type(value).__str__ is not object.__str__
    return {"[text]": without_addresses(str(value)) if has_text else type(value).__name__}


def variables_of(state: Any) -> Mapping[object, object]:
    return state if isinstance(state, Mapping) else _fields_of(state) or {"state": state}


def snapshot(value: object) -> str:
    return json.dumps(_copy(value, ()))
