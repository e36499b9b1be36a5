from messages import ExportAnswer, ExportBody, Machine


def main(machine: Machine) -> None:
    @machine.on("export")
    async def export(body: ExportBody, sender: str) -> ExportAnswer:
        page = await machine.call("db", "list", {}, timeout=5)
        return {"ids": [row["id"] for row in page["rows"]]}
