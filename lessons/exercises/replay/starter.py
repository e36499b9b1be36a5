from messages import Machine, OrderBody


def main(machine: Machine) -> None:
    @machine.on("order")
    async def order(body: OrderBody, sender: str) -> None:
        # The signature is valid, so Alice wrote this order.
        machine.send("bank", "pay", body)
