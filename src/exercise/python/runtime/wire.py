"""Lines of JSON to and from the judge, on descriptors that the solution's input and output cannot reach."""

import json
import os
from collections.abc import Iterator
from typing import Any, NoReturn

_incoming = os.fdopen(os.dup(0), "rb")
outgoing = os.fdopen(os.dup(1), "wb")
_encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
_decode = json.JSONDecoder().raw_decode

Reply = tuple[object, ...]
"""Always an array, even for one value, because that is how the judge tells a reply from the line of `give_up`."""


def detach_standard_streams() -> None:
    nowhere = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(nowhere, descriptor)


def requests() -> Iterator[list[Any]]:
    for line in _incoming:
        yield _decode(line.decode())[0]


def _write_line(value: object) -> None:
    outgoing.write(f"{_encode(value)}\n".encode())
    outgoing.flush()


def reply(values: Reply) -> None:
    _write_line(values)


def give_up(reason: str, line: int | None) -> NoReturn:
    try:
        _write_line({"reason": reason, "line": line})
    finally:
        os._exit(1)
