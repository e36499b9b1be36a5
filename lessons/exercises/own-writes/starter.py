from messages import LoadAnswer, LoadBody, Machine, SaveAnswer, SaveBody


def main(machine: Machine) -> None:
    @machine.on("save")
    async def save(body: SaveBody, sender: str) -> SaveAnswer:
        await machine.call("primary", "put", {"text": body["text"]})
        return {}

    @machine.on("load")
    async def load(body: LoadBody, sender: str) -> LoadAnswer:
        # The replica is much closer than the primary.
        page = await machine.call("replica", "get")
        return {"text": page["text"]}
