from messages import (
    AddAnswer,
    AddBody,
    ListAnswer,
    ListBody,
    Machine,
    RemoveAnswer,
    RemoveBody,
)


def main(machine: Machine) -> None:
    items: set[str] = set()
    machine.inspect(lambda: {"items": items})

    def show() -> None:
        machine.show(" ".join(sorted(items)) or "empty")

    @machine.on("add")
    def add(body: AddBody, sender: str) -> AddAnswer:
        items.add(body["item"])
        show()
        return {}

    @machine.on("remove")
    def remove(body: RemoveBody, sender: str) -> RemoveAnswer:
        items.discard(body["item"])
        show()
        return {}

    @machine.on("list")
    def list_items(body: ListBody, sender: str) -> ListAnswer:
        return {"items": sorted(items)}

    @machine.on("gossip")
    def gossip(body: dict, sender: str) -> None:
        items.update(body["items"])
        show()

    def tell_peers() -> None:
        for peer in machine.peers:
            machine.send(peer, "gossip", {"items": sorted(items)})

    machine.every(1, tell_peers)
