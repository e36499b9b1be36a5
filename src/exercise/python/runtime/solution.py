"""The learner's file, which is compiled once and run afresh at each boot."""

import ast
import builtins
import sys
from collections.abc import Callable
from types import ModuleType

from .errors import enter_catch_all, lines_of
from .identity import hash_by_serial, serial_of
from .imports import SOLUTION_PATH, Importer, find_import_problem
from .instrument import compile_solution
from .missing_await import note_early_return, reject_coroutine
from .monitor import SOLUTION_FILE, monitor, unavailable
from .shared_state import before_change, set_attribute
from .standard_library import salted_hash
from .syntax_errors import explain_syntax_error


def _note_return(line: int, value: object) -> object:
    monitor.return_lines[id(value)] = line
    return value


def _note_unraised(_: object) -> None:
    monitor.suspect('This refusal is never raised; write "raise" before it.', monitor.lines())


_BUILTINS = vars(builtins) | {
    "__step__": monitor.step,
    "__catch_all__": enter_catch_all,
    "__reject_coroutine__": reject_coroutine,
    "__hash_by_serial__": hash_by_serial,
    "__return__": _note_return,
    "__unraised__": _note_unraised,
    "__early_return__": note_early_return,
    "__before_change__": before_change,
    "hash": salted_hash,
    "id": serial_of,
    "setattr": set_attribute,
    "exit": sys.exit,
    "quit": sys.exit,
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


def _check_exported_cells(tree: ast.Module) -> None:
    for node in tree.body:
        match node:
            case ast.Expr(ast.Call(ast.Attribute(attr="run_cell_magic"), [_, _, ast.Constant(str(code))])):
                if "def main(" in code:
                    text = 'Jupyter has exported the cell with "main" as a string; use the notebook itself.'
                    raise UnusableError(node.lineno, text)


def _lines_that_use_main(tree: ast.Module) -> set[int]:
    """Those of top-level statements such as `main(Machine())` and `asyncio.run(main())`."""
    return {
        line
        for statement in tree.body
        if not isinstance(statement, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef)
        if any(isinstance(node, ast.Call) and _is_or_takes_main(node) for node in ast.walk(statement))
        for line in range(statement.lineno, (statement.end_lineno or 0) + 1)
    }


def _is_or_takes_main(call: ast.Call) -> bool:
    return any(isinstance(node, ast.Name) and node.id == "main" for node in (call.func, *call.args))


class Solution:
    def __init__(self, text: str) -> None:
        try:
            tree = ast.parse(text, SOLUTION_FILE)
            _check_imports(tree)
            _check_exported_cells(tree)
            self._lines_that_use_main = _lines_that_use_main(tree)
            self._plain = compile_solution(text, is_recorded=False)
            self._recorded = compile_solution(text, is_recorded=True)
        except SyntaxError as error:
            raise UnusableError(error.lineno, explain_syntax_error(error)) from error
        except (ValueError, RecursionError, MemoryError) as error:
            raise UnusableError(None, f"Python cannot compile the file: {error}.") from error

    def evaluate(self, module: ModuleType, after_statement: Callable[[int], None]) -> object:
        """Returns the file's `main`, or None."""
        names = vars(module)
        names["__file__"] = SOLUTION_PATH
        names["__builtins__"] = _BUILTINS | {"__import__": Importer(), "__after_statement__": after_statement}
        try:
            exec(self._recorded if monitor.is_recorded else self._plain, names)
        except BaseException as error:
            if lines := self._lines_that_use_main.intersection(lines_of(error)[-1:]):
                # This replaces whatever the call has run into.
                monitor.start_event()
                monitor.halt('netsplit calls "main" itself, once for each machine; remove this call.', list(lines))
            raise
        return names.get("main")
