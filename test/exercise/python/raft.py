"""A Raft in the style that many would choose: a class, an enum and dataclasses."""

import asyncio
import random
from dataclasses import dataclass
from enum import Enum
from functools import partial

from netsplit import Refused


class Role(Enum):
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"


@dataclass
class Entry:
    term: int
    command: dict


class Raft:
    def __init__(self, machine):
        self.machine = machine
        self.term, self.voted_for, log = machine.disk.get("state", [0, None, []])
        self.log = [Entry(**entry) for entry in log]
        self.role, self.leader, self.timer = Role.FOLLOWER, None, None
        self.committed = 0
        self.next, self.match, self.values, self.last_seq, self.waiting = {}, {}, {}, {}, {}
        self.majority = (len(machine.peers) + 1) // 2 + 1
        self.saved = machine.disk.sync()
        machine.inspect(lambda: {"role": self.role, "term": self.term, "commitIndex": self.committed, "log": self.log})
        machine.on("vote")(self.on_vote)
        machine.on("entries")(self.on_entries)
        for kind in ("put", "append", "get"):
            machine.on(kind)(partial(self.submit, kind))
        machine.every(0.05, self.broadcast)
        self.reset_timer()

    def term_at(self, index):
        return self.log[index - 1].term if 0 < index <= len(self.log) else 0

    def save(self):
        self.machine.disk.set("state", [self.term, self.voted_for, list(map(vars, self.log))])
        self.saved = self.machine.disk.sync()

    def observe(self, term):
        if term > self.term:
            self.term, self.voted_for, self.role, self.leader = term, None, Role.FOLLOWER, None
            self.save()

    async def ask(self, peer, kind, **body):
        term = self.term
        try:
            reply = await self.machine.call(peer, kind, {**body, "term": term})
        except TimeoutError:
            return None
        self.observe(reply["term"])
        return reply["ok"] if term == self.term else None

    async def reply(self, ok):
        reply = {"ok": ok, "term": self.term}
        await self.saved
        return reply

    def reset_timer(self):
        if self.timer:
            self.timer.cancel()
        delay = random.uniform(0.15, 0.3)
        self.timer = asyncio.get_running_loop().call_later(delay, lambda: asyncio.create_task(self.campaign()))

    async def campaign(self):
        self.reset_timer()
        if self.role is Role.LEADER:
            return
        term = self.term = self.term + 1
        self.role, self.voted_for, self.leader = Role.CANDIDATE, self.machine.id, None
        self.save()
        await self.saved
        if term != self.term:
            return
        votes, last = 1, [self.term_at(len(self.log)), len(self.log)]
        for vote in asyncio.as_completed([self.ask(peer, "vote", last=last) for peer in self.machine.peers]):
            votes += bool(await vote)
            if votes >= self.majority and (self.term, self.role) == (term, Role.CANDIDATE):
                self.role = Role.LEADER
                self.match, self.next = {}, dict.fromkeys(self.machine.peers, len(self.log) + 1)
                self.broadcast()

    def on_vote(self, body, sender):
        self.observe(body["term"])
        is_up_to_date = body["last"] >= [self.term_at(len(self.log)), len(self.log)]
        granted = body["term"] == self.term and self.voted_for in (None, sender) and is_up_to_date
        if granted:
            self.voted_for = sender
            self.save()
            self.reset_timer()
        return self.reply(granted)

    def broadcast(self):
        if self.role is Role.LEADER:
            for peer in self.machine.peers:
                asyncio.create_task(self.replicate(peer))

    async def replicate(self, peer):
        at = self.next[peer] - 1
        entries = list(map(vars, self.log[at:]))
        ok = await self.ask(peer, "entries", at=at, after=self.term_at(at), entries=entries, commit=self.committed)
        if ok:
            self.record_match(peer, at + len(entries))
        elif ok is False and self.next[peer] == at + 1:
            self.next[peer] = at
            await self.replicate(peer)

    def record_match(self, server, index):
        if index > self.match.get(server, 0):
            self.match[server], self.next[server] = index, index + 1
            matches = sorted(self.match.values())
            if len(matches) >= self.majority and self.term_at(matches[-self.majority]) == self.term:
                self.commit(matches[-self.majority])

    def on_entries(self, body, sender):
        self.observe(body["term"])
        if body["term"] < self.term:
            return self.reply(False)
        self.role, self.leader = Role.FOLLOWER, sender
        self.reset_timer()
        at, entries = body["at"], [Entry(**entry) for entry in body["entries"]]
        if self.term_at(at) != body["after"]:
            return self.reply(False)
        if self.log[at : at + len(entries)] != entries:
            self.log[at:] = entries
            self.save()
        self.commit(min(body["commit"], at + len(entries)))
        return self.reply(True)

    def commit(self, index):
        for entry in self.log[self.committed : index]:
            self.committed += 1
            self.apply(**entry.command)
            if applied := self.waiting.pop(self.committed, None):
                applied.set_result(entry.term)

    def apply(self, kind, key, client, seq, value=""):
        if seq > self.last_seq.get(client, 0):
            self.last_seq[client] = seq
            self.values[key] = value if kind == "put" else self.values.get(key, "") + value

    async def submit(self, kind, body, sender):
        if self.role is Role.LEADER:
            self.log.append(Entry(self.term, {"kind": kind, **body}))
            term, index = self.term, len(self.log)
            applied = self.waiting[index] = asyncio.Future()
            self.save()
            self.broadcast()
            await self.saved
            if term == self.term:
                self.record_match(self.machine.id, index)
            if await applied == term:
                return {"value": self.values.get(body["key"], "")} if kind == "get" else {}
        raise Refused("not-leader", {"leader": self.leader})


main = Raft
