import ast
import asyncio
import contextlib
import io
import logging
import logging.config
import sys
import traceback


async def without_configuration_only_warnings_are_logged():
    log = logging.getLogger("shop")
    log.setLevel(logging.DEBUG)
    log.info("hidden")
    log.warning("%d left", 3)


async def basic_configuration_sets_the_format():
    logging.basicConfig(level=logging.INFO, format="{levelname} {name} {funcName}: {message}", style="{")
    await asyncio.sleep(0.01)
    logging.getLogger("shop.cart").info("%(count)d left", {"count": 3})
    logging.debug("hidden")
    logging.disable(logging.WARNING)
    logging.warning("disabled")


async def handlers_and_filters_get_the_records():
    class Keeper(logging.Handler):
        records = []

        def emit(self, record):
            self.records.append((record.getMessage(), record.order))

    log = logging.getLogger("shop")
    log.addHandler(Keeper())
    log.addFilter(lambda record: "secret" not in record.msg)
    for text in "paid", "a secret":
        logging.LoggerAdapter(log, {"order": 7}).error(text)
    print(Keeper.records, len(log.handlers))


async def a_dictionary_configures_the_loggers():
    logging.config.dictConfig(
        {
            "version": 1,
            "formatters": {"short": {"format": "%(levelname).1s %(message)s"}},
            "handlers": {"out": {"class": "logging.StreamHandler", "formatter": "short", "stream": "ext://sys.stdout"}},
            "root": {"level": "DEBUG", "handlers": ["out"]},
        }
    )
    logging.addLevelName(15, "VERBOSE")
    logging.log(15, "configured")


async def a_bad_format_is_no_exception():
    # The report itself differs.
    logging.basicConfig(stream=sys.stdout)
    with contextlib.redirect_stderr(io.StringIO()) as report:
        logging.error("%d left", "three")
    print("Logging error" in report.getvalue(), "TypeError" in report.getvalue())


async def the_streams_are_text_files():
    sys.stdout.reconfigure(encoding="utf-8", line_buffering=True)
    print(sys.stdout.encoding, sys.stdout.isatty(), "→", end=" ")
    sys.stdout.buffer.write("é\n".encode())
    sys.stderr.writelines(["a", "b\n"])


async def output_can_be_redirected():
    with contextlib.redirect_stdout(io.StringIO()) as captured:
        print("a")
        await asyncio.sleep(0.01)
        sys.stdout.write("b")
    original, sys.stdout = sys.stdout, captured
    print("c")
    sys.stdout = original
    print(repr(captured.getvalue()))


async def a_traceback_can_be_printed():
    # The frames differ.
    try:
        await asyncio.wait_for(asyncio.sleep(1), 0.01)
    except TimeoutError:
        with contextlib.redirect_stderr(io.StringIO()) as report:
            traceback.print_exc()
            traceback.print_stack()
        print("TimeoutError" in report.getvalue(), traceback.format_exc().splitlines()[-1])


async def a_syntax_error_can_be_caught():
    for parse in ast.parse, ast.literal_eval, eval:
        try:
            parse("1 +")
        except SyntaxError as error:
            print(error.msg)
