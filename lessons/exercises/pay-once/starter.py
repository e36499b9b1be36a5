from messages import BuyAnswer, BuyBody, Machine


def main(machine: Machine) -> None:
    @machine.on("buy")
    async def buy(body: BuyBody, sender: str) -> BuyAnswer:
        charge = {"customer": body["customer"], "amount": body["amount"]}
        while True:
            try:
                await machine.call("bank", "charge", charge, timeout=0.5)
                return {"paid": True}
            except TimeoutError:
                pass  # No answer. Try again.
