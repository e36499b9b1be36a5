from messages import CountAnswer, CountBody, LikeAnswer, LikeBody, Machine


def main(machine: Machine) -> None:
    total = 0
    machine.inspect(lambda: {"total": total})

    @machine.on("like")
    def like(body: LikeBody, sender: str) -> LikeAnswer:
        nonlocal total
        total += 1
        machine.show(total)
        return {}

    @machine.on("count")
    def count(body: CountBody, sender: str) -> CountAnswer:
        return {"likes": total}

    @machine.on("gossip")
    def gossip(body: dict, sender: str) -> None:
        nonlocal total
        total = max(total, body["total"])
        machine.show(total)

    def tell_peers() -> None:
        for peer in machine.peers:
            machine.send(peer, "gossip", {"total": total})

    machine.every(1, tell_peers)
