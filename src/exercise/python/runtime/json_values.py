"""Serialises messages and disk values, and refuses whatever would not come back as it was."""

import json
import math
from inspect import isawaitable

from .monitor import Lines, monitor

MAX_DEPTH = 200
MAX_EXACT_INTEGER = 2**53

_encode = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False, check_circular=False).encode


def _find_problem(value: object, depth: int) -> str | None:
    if isinstance(value, dict):
        for key in value:
            if not isinstance(key, str):
                return f"the key {key!r:.40}, but the keys of JSON are strings; use str(key)."
        children = value.values()
    elif isinstance(value, int):
        return None if abs(value) <= MAX_EXACT_INTEGER else "an integer beyond 2**53, which loses digits; use a string."
    elif isinstance(value, (list, tuple)):
        children = value
    elif value is None or isinstance(value, str):
        return None
    elif isinstance(value, float):
        return None if math.isfinite(value) else f"{value}, which is not JSON; use a finite number."
    else:
        return _describe_foreign(value)
    if depth > MAX_DEPTH:
        return "a circular reference, which is not JSON; use plain data."
    for child in children:
        if type(child) is not str and (problem := _find_problem(child, depth + 1)):
            return problem
    return None


def _describe_foreign(value: object) -> str:
    if isawaitable(value):
        return 'a coroutine or a future; is an "await" missing?'
    if isinstance(value, BaseException):
        remedy = "to refuse, raise Refused(code)"
    elif hasattr(value, "__dataclass_fields__"):
        remedy = "use dataclasses.asdict(value)"
    elif isinstance(value, set):
        remedy = 'use list(value), or write a dict as {"name": value}'
    else:
        remedy = "use list(value)" if hasattr(value, "__iter__") else "use str(value) or a dict"
    return f"a value of type {type(value).__name__}, which is not JSON; {remedy}."


def serialize(value: object, error_prefix: str, label: str, lines: Lines = ()) -> str:
    if problem := _find_problem(value, 0):
        monitor.halt(f'{error_prefix} "{label:.40}" contains {problem}', lines)
    return _encode(value)
