from messages import Machine, QuoteAnswer, QuoteBody


def main(machine: Machine) -> None:
    address = None
    machine.inspect(lambda: {"address": address})

    @machine.on("quote")
    async def quote(body: QuoteBody, sender: str) -> QuoteAnswer:
        nonlocal address
        if address is None:
            address = await machine.call("dns", "resolve")
        query = {"port": address["port"], "item": body["item"]}
        return await machine.call(address["host"], "price", query)
