"""Explains a syntax error, and says so if a newer Python may accept the line."""

import re
import sys

from .errors import THIS_PYTHON

# The minor version, what it introduced, and a pattern for the message and the line, joined by a newline.
_NEWER_SYNTAX = [
    (
        12,
        "An f-string with its own quotes or a backslash in its braces",
        r"\Af-string.*(unmatched|expecting|include|syntax|unterminated)",
    ),
    (12, 'A "type" statement', r"\n\s*type \w+.*="),
    (13, "A default for a type parameter", r"\n\s*(async def|def|class|type) \w+\[[^]]*="),
    (12, "A type parameter in brackets", r"\n\s*(async def|def|class) \w+\["),
    (14, 'An "except" with several types and no parentheses', r"\Amultiple exception types(?!.*\bas\b)"),
    (14, "A t-string", r"""\n.*[\s(=]t["']"""),
    (15, "A lazy import", r"\n\s*lazy (import|from) "),
    (15, "Unpacking in a comprehension", r"\A\w+ unpacking cannot be used in (dict )?comprehension"),
]


def explain_syntax_error(error: SyntaxError) -> str:
    message = f"Syntax error: {error.msg.rstrip('.')}.".replace("?.", "?")
    line = error.text or ""
    if re.match(r"\s*((\w+ *= *)?(%%?[a-z]|! ?[a-z{])|(pip3?|conda) install\b)", line):
        return "Syntax error: this line is a command for Jupyter; remove it."
    for minor, feature, pattern in _NEWER_SYNTAX:
        if sys.version_info.minor < minor and re.search(pattern, f"{error.msg}\n{line}"):
            return f"{message} {feature} needs Python 3.{minor}, and this is {THIS_PYTHON}."
    return message
