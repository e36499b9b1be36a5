title: "Raft 2: replicate a log"
about: The leader takes writes and copies them to the others. Never lose one that a client was told is safe.
continues: raft-election
order: 22
minutes: 75

task: |
  Now Alice, Bob and Carol send `put { key, value, client, seq }`. The leader adds each request to its log, copies the log to the followers, and answers `{}` once the entry is committed, which means that no later leader can lose it.

  An entry is a JSON object with the `term` in which a leader first added it, and whatever else you like. Entries are numbered from 1, so entry 1 is `log[0]`. `commitIndex` is the number of the last entry that a server knows to be committed.

  The leader:
  - It keeps two numbers for each follower. `nextIndex` is the next entry to send, and starts just past the end of its own log. `matchIndex` is the last entry that is known to be in the follower's log, and starts at 0. Both start afresh after each election.
  - Each heartbeat now carries the entries from `nextIndex` on, the index and the term of the entry before them, and the leader's `commitIndex`.
  - If the follower accepts, `matchIndex` rises to the last entry of that request. If not, lower `nextIndex` and try again.
  - It commits an entry when two of the three servers have it and the entry is from its own term. That commits all earlier entries too. Counting copies is not enough for an entry of an earlier term, because a server with a newer entry at that index could still win an election.

  A follower:
  - It accepts entries only if its log has the entry before them, with the same term.
  - Where one of its entries has a different term from the leader's, it drops that entry and all later ones. Then it adds the entries that it is missing. It drops nothing else, because the request may be an old one.
  - It raises its `commitIndex` to the leader's, but not past the last entry that this request vouches for, which is the index before its entries plus their number.

  Elections get one more rule. A candidate sends the index and the term of its last entry. A server refuses its vote if its own log is more up to date. That is the log whose last entry has the higher term or, if those terms are equal, the longer log.

  A server that is not the leader may `throw machine.refuse('not-leader', { leader })`, where `leader` is an optional hint, or leave the request unanswered. A leader may do the same if it finds that another entry was committed in place of the client's. The client then sends the request again, to any server. For now, it does no harm if the request ends up in the log twice.

  A client sends one request at a time, and a run has at most 14 requests. The client waits 250 ms for an answer at first, and never more than 1 s. It pauses for up to 100 ms between attempts. Within 10 s after all faults have ended, every request must be answered, even if one server stays cut off.

  To watch more variables in the replay, such as `matchIndex`, add them to the `inspect` line.

  The rules and the faults of the first stage still apply, and leaders are now cut off at the worst moments. A client can reach every server. No server crashes yet.

machines:
  n1: { runs: solution }
  n2: { runs: solution }
  n3: { runs: solution }
  alice: { runs: client, client: true, at: n1, oneAtATime: true }
  bob: { runs: client, client: true, at: n2, oneAtATime: true }
  carol: { runs: client, client: true, at: n3, oneAtATime: true }

map:
  - "alice       n1"
  - ""
  - "bob    n2        n3     carol"

settleMs: 300
patienceMs: 10100

rules:
  committed: A committed entry never changes
  complete: A leader has all committed entries
  confirmed: Only committed writes are confirmed
  answers: Every request is answered

starter: { breaks: answers, empty: true }

story:
  request put: "{by} wants {key} = {value}"
  note put done: "{server} confirms {by}'s {value}"
  note appends: "{by} appends {entries}[ on {cause}]"
  note copies: "{by} copies {entries}[ of term {ofTerm}]"
  note drops: "{by} drops {entries}[ on {cause}]"
  note commits: "{by} commits {entries}[ of term {ofTerm}][ on {cause}]"

outline:
  committed: [leads, appends, copies, drops, commits]
  complete: [leads, appends, copies, drops, commits, restarts]
  confirmed: [put, append, put done, append done, leads, appends, drops, commits]
  answers: [put, append, get, leads, appends, copies, commits]

evidence:
  committed: { commits: 1 }
  complete: { commits: 1, leads: 1 }
  answers: { answer: 2 }

panel:
  title: logs
  legend: "solid: committed"
  list: log
  item: ["{value|type|op|kind}", "t{term}"]
  colourBy: term
  solidUpTo: commitIndex

tips:
  - First make one put work without faults. The leader appends it, sends it with the next heartbeat, and commits it when one follower has accepted.
  - The handler of `put` has to wait for the commit. Keep a map from an index to a function that resolves its `Promise`, and call those as `commitIndex` passes them.
  - Write a helper for the term at an index, with 0 for index 0. Entry 1 is `log[0]`, so `log.slice(index)` is everything after the entry at `index`.

ruleTips:
  committed:
    - Look at the marked entry in all three logs. Did a follower drop an entry that was right, or keep and commit one that was wrong?
    - A follower checks the term of the entry before the new ones, and not only that it exists. It drops entries only from the first one whose term differs, because requests can arrive out of order.
    - A follower commits no further than the last entry of the current request. Any later entries in its log may be left over from an old leader.
  complete:
    - Step back to the commit. Did two servers have the entry then, and was it from the leader's own term? If so, why did one of them vote for a server without it?
    - A voter compares the terms of the last entries first, and the lengths only if the terms are equal.
    - Count copies only for entries of your own term. Reset `matchIndex` after each election, set it from the request that you sent, and ignore replies from an earlier term.
  confirmed:
    - The client was told that its write is safe. Which entry had been committed by then?
    - Answer only when `commitIndex` has reached the request's entry. Check that the entry at that index is still the one that you appended, because another leader may have replaced it.
  answers:
    - Look at the logs at the end. Is the entry missing from a follower, or is it there but not committed, or committed but not answered?
    - When a follower turns entries down, the leader lowers `nextIndex` until the logs match. It keeps sending to each follower, even if the other is silent.
    - The leader counts as one of the two. Whenever `commitIndex` rises, answer every request whose entry is now committed.

reasons: |
  A follower accepts entries only if the entry before them matches, so two logs with the same term at an index are equal up to that index. A committed entry is on a majority, and a voter refuses a candidate that is behind it, so every later leader has that entry. A leader therefore never has to fetch entries. The followers change their logs to match its own.

  The rule about the leader's own term closes the last gap. An old entry on two servers can still be overwritten if the third has a newer one and wins an election. Once an entry of the current term follows it on a majority, the third server can no longer win. Figure 8 of the Raft paper shows this case.

  In production, a new leader appends an empty entry at once, so that it need not wait for a client to commit the entries from earlier terms. A follower that refuses also says where its log diverges, which saves a round trip for each entry.
