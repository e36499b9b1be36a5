from messages import Machine, PageAnswer, PageBody


def main(machine: Machine) -> None:
    @machine.on("page")
    async def page(body: PageBody, sender: str) -> PageAnswer:
        prices = []
        for product in body["ids"]:
            row = await machine.call("db", "get", {"id": product})
            prices.append(row["price"])
        return {"prices": prices}
