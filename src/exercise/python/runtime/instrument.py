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


class _Guards(ast.NodeTransformer):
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
            case ast.Expr():
                node.value = _rejecting_coroutine(node.value)
            case ast.ClassDef():
                # Outermost, so that @dataclass has already decided whether the class hashes by value.
                node.decorator_list.insert(0, ast.Name("__hash_by_serial__", ast.Load()))
        return node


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
    _Guards().visit(tree)
    if is_recorded:
        _Tracing().visit(tree)
    return compile(ast.fix_missing_locations(tree), SOLUTION_FILE, "exec")
