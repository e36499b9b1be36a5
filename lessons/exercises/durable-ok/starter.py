from messages import GetAnswer, GetBody, Machine, PutAnswer, PutBody


def main(machine: Machine) -> None:
    @machine.on("put")
    async def put(body: PutBody, sender: str) -> PutAnswer:
        key, value = body["key"], body["value"]
        machine.disk.set(key, value)
        machine.show(f"{key} {value}")
        return {}

    @machine.on("get")
    async def get(body: GetBody, sender: str) -> GetAnswer:
        return {"value": machine.disk.get(body["key"])}

    # A sync is slow, so do it in the background.
    machine.every(1, machine.disk.sync)
