from messages import Machine, PageAnswer, PageBody
from netsplit import Refused


def main(machine: Machine) -> None:
    @machine.on("page")
    async def page(body: PageBody, sender: str) -> PageAnswer:
        try:
            rating = await machine.call("ratings", "rating", body)
            return {"stars": rating["stars"]}
        except (Refused, TimeoutError):
            # Refused, or no answer for a second. Do without the stars.
            return {"stars": None}
