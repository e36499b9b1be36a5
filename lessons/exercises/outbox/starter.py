import asyncio
from contextlib import suppress

from messages import Machine, PlaceAnswer, PlaceBody


def main(machine: Machine) -> None:
    async def insist(to: str, kind: str, body: dict) -> dict:
        while True:
            # A repeat does no harm, so try again after a timeout.
            with suppress(TimeoutError):
                return await machine.call(to, kind, body)

    @machine.on("place")
    async def place(body: PlaceBody, sender: str) -> PlaceAnswer:
        order = {"table": "orders", "id": body["id"]}
        await insist("db", "commit", {"insert": [order]})
        # Alice does not have to wait for the broker.
        asyncio.create_task(insist("broker", "publish", {"id": body["id"]}))
        return {}
