import asyncio

from messages import InviteAnswer, InviteBody, Machine
from netsplit import Refused


def main(machine: Machine) -> None:
    @machine.on("invite")
    async def invite(body: InviteBody, sender: str) -> InviteAnswer:
        while True:
            try:
                return await machine.call("mailer", "email", body)
            except Refused as error:
                if error.code != "slow-down":
                    raise
                # The limit is 10 a second, so there should be room soon.
                await asyncio.sleep(0.2)
