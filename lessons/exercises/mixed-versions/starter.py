from messages import Machine, MoveAnswer, MoveBody


def main(machine: Machine) -> None:
    @machine.on("move")
    async def move(body: MoveBody, sender: str) -> MoveAnswer:
        stored = (await machine.call("db", "load"))["profile"]
        street = stored["address"]["street"]
        profile = {
            "name": stored["name"],
            "theme": "dark" if stored["theme"] == "dark" else "light",
            "address": {"street": street, "city": body["city"]},
        }
        await machine.call("db", "save", {"profile": profile})
        return {"theme": profile["theme"]}
