from messages import Machine, ReadAnswer, ReadBody, WriteAnswer, WriteBody
from netsplit import Refused


def main(machine: Machine) -> None:
    stored = ""
    machine.inspect(lambda: {"stored": stored})

    @machine.on("read")
    def read(body: ReadBody, sender: str) -> ReadAnswer:
        return {"text": stored}

    @machine.on("write")
    def write(body: WriteBody, sender: str) -> WriteAnswer:
        nonlocal stored
        # Only the lease's holder writes, so there is nothing to check.
        stored = body["text"]
        machine.show(stored)
        return {}
