"""Explains the solution's exceptions."""

import re
import sys
from traceback import walk_tb

from netsplit import Refused

from . import wire
from .monitor import SOLUTION_FILE, Halt, Lines, monitor

SOLUTION_MODULE = "solution"
THIS_PYTHON = f"Python {sys.version_info.major}.{sys.version_info.minor}"

_LIKELY_BUGS = (NameError, TypeError, AttributeError, LookupError, ArithmeticError, RecursionError)

_REMEDIES = {
    r"coroutine (object|was)|'coroutine'|not coroutine|'(Future|Task)' object": 'Is an "await" missing?',
    r"name '(Refused|Machine)' is not": r'Add "from netsplit import \1".',
    r"name '(asyncio|random|time|uuid)' is not": r'Add "import \1".',
    r"^UnboundLocalError": 'To assign to a variable of an outer function, declare it "nonlocal".',
    r"'dict' object has no attribute '(\w+)'": r'To read a field, write ["\1"].',
    r"'Machine' object has no attribute 'sleep'": 'Write "await asyncio.sleep(seconds)".',
    r"'Machine' object has no attribute 'refuse'": 'Import Refused from netsplit, and write "raise Refused(code)".',
    r"'(Lock|\w*Semaphore|Condition|TaskGroup|Timeout)' object does not support the context manager": (
        'Write "async with".'
    ),
    r"argument 'timeout_?[mM]s'": 'Write "timeout=0.5", in seconds.',
    r"Machine\.on\(\)": 'Write @machine.on("type") above the handler.',
    r"from a running event loop": 'netsplit calls "main" itself, which may be async.',
    r"Protocols cannot be instantiated": 'netsplit calls "main" itself, and gives it the machine.',
    r"name '(get_ipython|display)' is not": "That exists only while Jupyter runs the code; remove it.",
    r"module '[\w.]+' has no attribute|cannot import name '\w+' from '(?!netsplit|\w*messages)": (
        f"Is the name misspelt, or newer than {THIS_PYTHON}?"
    ),
}


def lines_of(error: BaseException) -> Lines:
    frames = walk_tb(error.__traceback__)
    return [line for frame, line in frames if frame.f_code.co_filename == SOLUTION_FILE and line][::-1]


def is_likely_bug(error: BaseException) -> bool:
    """The solution raises its own exceptions on purpose, whatever their base."""
    return isinstance(error, _LIKELY_BUGS) and type(error).__module__ != SOLUTION_MODULE


def without_addresses(text: str) -> str:
    """The address in a default `repr` differs from run to run."""
    return re.sub(r" at 0x[0-9a-fA-F]+(?=>)", "", text)


def describe(error: BaseException) -> str:
    try:
        message = without_addresses(str(error)[:200])
    except (Exception, Halt):
        message = ""
    # An ImportError ends with the path of the module's file.
    message = re.sub(r"(?<=') \(.*", "", message) if isinstance(error, ImportError) else message
    text = f"{type(error).__name__}: {message}".rstrip(":. ")
    remedies = (match.expand(remedy) for pattern, remedy in _REMEDIES.items() if (match := re.search(pattern, text)))
    return f"{text}{'' if text.endswith('?') else '.'} {next(remedies, '')}".rstrip()


def main_cause(error: BaseException) -> BaseException:
    """Of a group, prefers a bug to a timeout, and a timeout to a refusal, which would claim that nothing happened."""
    if not isinstance(error, BaseExceptionGroup):
        return error
    causes = map(main_cause, error.exceptions)
    return min(causes, key=lambda cause: (isinstance(cause, Refused), isinstance(cause, TimeoutError)))


def stop_if_out_of_memory(error: BaseException | None) -> None:
    if isinstance(error, MemoryError):
        wire.give_up("memory", next(iter(lines_of(error)), None))


def report_uncaught(error: BaseException, fallback: Lines = ()) -> None:
    error = main_cause(error)
    stop_if_out_of_memory(error)
    remedy = ' Is an "except" missing?' if isinstance(error, TimeoutError | Refused) else ""
    monitor.report(f"The code raises {describe(error)}{remedy}", lines_of(error) or fallback)


def enter_catch_all() -> None:
    if monitor.is_halted:
        raise Halt
    # An exception takes far longer than a step, so a loop that keeps raising one would run out of CPU time first.
    monitor.steps_left -= 20
    error = sys.exception()
    stop_if_out_of_memory(error)
    if monitor.is_recorded and error is not None and is_likely_bug(error):
        monitor.suspect(f"The code swallows {describe(error)}", lines_of(error))
