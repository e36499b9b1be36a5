"""Compiles a solution with calls to the hooks that solution.py supplies. Line numbers stay as they are."""

import ast
from types import CodeType

from .monitor import SOLUTION_FILE


def _call(hook: str, at: ast.AST, *arguments: ast.expr) -> ast.expr:
    return ast.copy_location(ast.Call(ast.Name(hook, ast.Load()), list(arguments), []), at)


def _statement(hook: str, at: ast.AST, *values: int) -> ast.stmt:
    return ast.copy_location(ast.Expr(_call(hook, at, *map(ast.Constant, values))), at)


def _rejecting_coroutine(node: ast.expr) -> ast.expr:
    match node:
        case ast.Call():
            return _call("__reject_coroutine__", node, node)
        case ast.UnaryOp(op=ast.Not()):
            node.operand = _rejecting_coroutine(node.operand)
        case ast.BoolOp():
            node.values = [_rejecting_coroutine(value) for value in node.values]
    return node


def _imported_names(tree: ast.AST) -> set[str]:
    return {(node.asname or node.name).partition(".")[0] for node in ast.walk(tree) if isinstance(node, ast.alias)}


def _root_name(node: ast.expr) -> str | None:
    while isinstance(node, ast.Attribute):
        node = node.value
    return node.id if isinstance(node, ast.Name) else None


def _is_notebook_command(node: ast.stmt) -> bool:
    """Jupyter exports `%magic`, `%%magic` and `!command` in this form."""
    match node:
        case ast.Expr(ast.Call(ast.Attribute(ast.Call(ast.Name("get_ipython")), name))):
            return name in ("run_line_magic", "run_cell_magic", "system")
    return False


class _Guards(ast.NodeTransformer):
    def __init__(self, imported_names: set[str]) -> None:
        self._imported_names = imported_names

    def visit(self, node: ast.AST) -> ast.AST:
        self.generic_visit(node)
        if isinstance(node, ast.If | ast.IfExp | ast.While):
            node.test = _rejecting_coroutine(node.test)
        match node:
            case ast.While() | ast.For() | ast.AsyncFor():
                node.body.insert(0, _statement("__step__", node, node.lineno))
            case ast.comprehension():
                node.ifs.insert(0, _call("__step__", node.iter))
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                node.body.insert(0 if ast.get_docstring(node) is None else 1, _statement("__step__", node))
            case ast.ExceptHandler(type=None | ast.Name(id="Exception" | "BaseException")):
                node.body.insert(0, _statement("__catch_all__", node))
            case ast.Expr(ast.Call(ast.Name("Refused") | ast.Attribute(attr="Refused"))):
                node.value = _call("__unraised__", node, node.value)
            case ast.Expr():
                node.value = _rejecting_coroutine(node.value)
            case ast.Attribute(ctx=ast.Store() | ast.Del()) if _root_name(node) in self._imported_names:
                node.value = _call("__before_change__", node, node.value, ast.Constant(node.attr))
            case ast.ClassDef():
                # Outermost, so that @dataclass has already decided whether the class hashes by value.
                node.decorator_list.insert(0, ast.Name("__hash_by_serial__", ast.Load()))
        return node


def _trace_early_returns(node: ast.AST, keyword: str | None = None) -> None:
    """`keyword` is that of the innermost `try` or `with` statement around `node` in the same function."""
    match node:
        case ast.FunctionDef() | ast.AsyncFunctionDef():
            keyword = None
        case ast.With() | ast.AsyncWith():
            keyword = "with"
        case ast.Return(value=ast.expr() as value) if keyword:
            node.value = _call("__early_return__", node, ast.Constant(keyword), value)
    guarded = node.body if isinstance(node, ast.Try | ast.TryStar) else ()
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, ast.expr):
            _trace_early_returns(child, "try" if child in guarded else keyword)


class _Tracing(ast.NodeTransformer):
    def visit(self, node: ast.AST) -> ast.AST | list[ast.AST]:
        self.generic_visit(node)
        match node:
            case ast.Return(value=ast.expr() as value):
                node.value = _call("__return__", node, ast.Constant(node.lineno), value)
            case ast.Expr(value=ast.Constant() | ast.Call(func=ast.Name(id="__step__"))):
                pass
            case ast.Assign() | ast.AugAssign() | ast.AnnAssign() | ast.Delete() | ast.Expr():
                return [node, _statement("__after_statement__", node, node.lineno)]
        return node


def compile_solution(text: str, is_recorded: bool) -> CodeType:
    tree = ast.parse(text, SOLUTION_FILE)
    tree.body = [node for node in tree.body if not _is_notebook_command(node)]
    _Guards(_imported_names(tree)).visit(tree)
    if is_recorded:
        _trace_early_returns(tree)
        _Tracing().visit(tree)
    return compile(ast.fix_missing_locations(tree), SOLUTION_FILE, "exec")
