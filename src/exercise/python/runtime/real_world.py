"""Stops a solution that reaches for real files, processes, threads or sockets. It is a guard against mistakes only."""

import sys
from types import FrameType

from .monitor import SOLUTION_FILE, unavailable

USE_DISK = "use machine.disk"
USE_MESSAGES = "use machine.call or machine.send"
USE_TASKS = "use asyncio's tasks, locks and queues"


def _os(*names: str) -> list[str]:
    return [f"os.{name}" for name in names]


_REMEDY_BY_AUDIT_EVENT = {
    **dict.fromkeys(["open", "sqlite3.connect", *_os("listdir", "scandir", "chdir", "mkdir", "rmdir")], USE_DISK),
    **dict.fromkeys(_os("remove", "rename", "link", "symlink", "truncate", "chmod", "chown", "utime"), USE_DISK),
    **dict.fromkeys(["socket.__new__", "socket.getaddrinfo", "socket.gethostbyname"], USE_MESSAGES),
    **dict.fromkeys(["subprocess.Popen", "_thread.start_new_thread", "_thread.start_joinable_thread"], USE_TASKS),
    **dict.fromkeys(_os("system", "fork", "forkpty", "exec", "spawn", "posix_spawn", "startfile", "kill"), USE_TASKS),
}
_NAMES = {"socket.__new__": "socket", "_thread.start_new_thread": "Thread", "_thread.start_joinable_thread": "Thread"}

# These read files for their own purposes, such as modules and the source lines of a traceback.
_TRUSTED_MODULES = ("importlib", "_frozen_importlib", "zipimport", "linecache", "mimetypes", "platform")


def _is_for_solution(frame: FrameType | None) -> bool:
    while frame is not None and not frame.f_globals.get("__name__", "").startswith(_TRUSTED_MODULES):
        if frame.f_code.co_filename == SOLUTION_FILE:
            return True
        frame = frame.f_back
    return False


def _is_time_zone(path: object) -> bool:
    return isinstance(path, str) and path.startswith(getattr(sys.modules.get("zoneinfo"), "TZPATH", ()))


def _is_no_file(path: object) -> bool:
    """To quote the line of a syntax error, Python tries to open the code's name, such as `<string>`."""
    return isinstance(path, str) and path.startswith("<") and path.endswith(">")


def _audit(event: str, args: tuple[object, ...]) -> None:
    if event not in _REMEDY_BY_AUDIT_EVENT or not _is_for_solution(sys._getframe()):
        return
    if not any(map(_is_time_zone, args)) and not (event == "open" and _is_no_file(args[0]) and args[1] == "rb"):
        unavailable(_NAMES.get(event, event), _REMEDY_BY_AUDIT_EVENT[event])()


def guard_real_world() -> None:
    sys.addaudithook(_audit)
