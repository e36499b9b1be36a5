from messages import Machine, ReadAnswer, ReadBody, WriteAnswer, WriteBody
from netsplit import Refused


def main(machine: Machine) -> None:
    @machine.on("write")
    async def write(body: WriteBody, sender: str) -> WriteAnswer:
        raise Refused("not-implemented")

    @machine.on("read")
    async def read(body: ReadBody, sender: str) -> ReadAnswer:
        raise Refused("not-implemented")
