from messages import Machine, PutAnswer, PutBody, ReadAnswer, ReadBody


def main(machine: Machine) -> None:
    table: dict[str, str] = {}
    machine.inspect(lambda: {"keys": list(table)})

    @machine.on("put")
    def put(body: PutBody, sender: str) -> PutAnswer:
        key, value = body["key"], body["value"]
        table[key] = value
        return {}

    @machine.on("read")
    def read(body: ReadBody, sender: str) -> ReadAnswer:
        return {"table": table}

    @machine.on("whole-table")
    def whole_table(body: dict, sender: str) -> None:
        nonlocal table
        table = body["table"]

    def ship() -> None:
        machine.send("boston", "whole-table", {"table": table})

    if machine.id == "paris":
        # If one copy is lost, the next one makes up for it.
        machine.every(0.5, ship)
