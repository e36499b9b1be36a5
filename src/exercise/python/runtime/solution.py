"""The learner's file, which is compiled once and run afresh at each boot."""

import ast
import builtins
import sys
from collections.abc import Callable
from types import ModuleType

from .errors import enter_catch_all
from .identity import hash_by_serial, serial_of
from .imports import Importer, find_import_problem
from .instrument import compile_solution
from .missing_await import reject_coroutine
from .monitor import SOLUTION_FILE, monitor
from .snapshot import SOLUTION_MODULE
from .standard_library import unavailable


def _note_return(line: int, value: object) -> object:
    monitor.return_lines[id(value)] = line
    return value


_BUILTINS = vars(builtins) | {
    "__step__": monitor.step,
    "__catch_all__": enter_catch_all,
    "__reject_coroutine__": reject_coroutine,
    "__hash_by_serial__": hash_by_serial,
    "__return__": _note_return,
    "id": serial_of,
    "exit": sys.exit,
    "open": unavailable("open", "use machine.disk"),
    "input": unavailable("input", "receive messages with machine.on"),
    "breakpoint": unavailable("breakpoint", "use print or machine.inspect"),
}


class UnusableError(Exception):
    """Its arguments are the line and the message."""


def _check_imports(tree: ast.Module) -> None:
    """Only those at the top level, because others may be guarded by `try` or `if TYPE_CHECKING`."""
    for node in tree.body:
        match node:
            case ast.Import():
                names = [alias.name for alias in node.names]
            case ast.ImportFrom():
                names = ["." * node.level + (node.module or "")]
            case _:
                continue
        for name in names:
            if problem := find_import_problem(name):
                raise UnusableError(node.lineno, problem)


class Solution:
    def __init__(self, text: str) -> None:
        try:
            _check_imports(ast.parse(text, SOLUTION_FILE))
            self._plain = compile_solution(text, is_recorded=False)
            self._recorded = compile_solution(text, is_recorded=True)
        except SyntaxError as error:
            raise UnusableError(error.lineno, f"Syntax error: {error.msg.rstrip('.')}.".replace("?.", "?")) from error
        except (ValueError, RecursionError, MemoryError) as error:
            raise UnusableError(None, f"Python cannot compile the file: {error}.") from error

    def evaluate(self, after_statement: Callable[[int], None]) -> object:
        """Returns the file's `main`, or None."""
        # `dataclasses` and `typing` look a class's module up by its name.
        module = sys.modules[SOLUTION_MODULE] = ModuleType(SOLUTION_MODULE)
        names = vars(module)
        names["__builtins__"] = _BUILTINS | {"__import__": Importer(), "__after_statement__": after_statement}
        exec(self._recorded if monitor.is_recorded else self._plain, names)
        return names.get("main")
