# cspell:ignore progr
# The mutants that `npm run bench mutation` does not kill, by Raft, label and reason. The labels are model-labelled.
# - harmless: the mutant is still a right solution, so the judge must pass it.
# - missed: it is a real bug, and docs/reference/exercises.md names it.

ours-fast.ts:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "raft: machine.disk.get('votedFor') ?? null → machine.disk.get('votedFor')"
      - "raft: machine.peers.length + 1 → machine.peers.length"
      - "replicate: nextIndex.get(peer) ?? 1 → nextIndex.get(peer)"
      - "recordMatch: matchIndex.get(id) ?? 0 → matchIndex.get(id)"
      - "recordMatch: [...matchIndex.values()].sort((a, b) => b - a)[majority - 1] ?? 0 → [...matchIndex.values()].sort((a, b) => b - a)[majority - 1]"
      - "appendEntries: { success: false } → without success"
      - "appendEntries: { success: false } → without success (2)"
      - "apply: lastSeq.get(client) ?? 0 → lastSeq.get(client)"
      - "raft: return {} → dropped"
      - "appendEntries: Math.min(request.commitIndex, prevIndex + entries.length) → request.commitIndex"
    "The hint in a refusal is optional, and clients try every server anyway.":
      - "observeTerm: leader = null → dropped"
      - "campaign: leader = null → dropped"
      - "becomeLeader: leader = machine.id → dropped"
      - "appendEntries: leader = from → dropped"
      - "submit: { leader } → without leader"
      - "submit: { leader } → without leader (2)"
    "A vote or a new entry saves the term with it, and nothing else that a follower confirms in a term can commit an entry.":
      - "observeTerm: save() → dropped"
    "The next request from the newer term deposes it, and no majority obeys it until then.":
      - "ask: reply !== null → false"
    "Elections come a little earlier or later, which safety never depends on, and a settled leader still stays.":
      - "resetElectionTimer: MAX_ELECTION_MS - MIN_ELECTION_MS → MAX_ELECTION_MS"
      - "requestVote: resetElectionTimer() → dropped"
    "A further vote makes it the leader again, which only resets what it knows about the followers.":
      - "campaign: reply && role === 'candidate' → reply"
    "The reply carries the newer term, so its receiver steps down and ignores the rest.":
      - "requestVote: request.term === term && (votedFor ?? from) === from → (votedFor ?? from) === from"
      - "appendEntries: false → true"
    "It only costs time or messages. A later heartbeat, timer or retry makes up for it.":
      - "becomeLeader: broadcast() → dropped"
      - "replicate: nextIndex.get(peer) ?? 1 → 1"
      - "replicate: reply && nextIndex.get(peer) === prevIndex + 1 → reply"
      - "replicate: replicate(peer) → dropped"
      - "recordMatch: nextIndex.set(id, index + 1) → dropped"
      - "recordMatch: index + 1 → index"
      - "submit: broadcast() → dropped"
    "It only underestimates what is replicated or committed, and the next reply corrects that.":
      - "recordMatch: index <= (matchIndex.get(id) ?? 0) → <"
      - "recordMatch: index <= (matchIndex.get(id) ?? 0) → false"
      - "recordMatch: matchIndex.get(id) ?? 0 → 0"
      - "recordMatch: return → dropped"
      - "commit: Math.max(commitIndex, index) → index"
    "It cannot get a majority in a term that has a leader, and heartbeats still restart its timer.":
      - "appendEntries: role = 'follower' → dropped"
    "Only leaders answer, and a new leader commits the whole log with its first entry.":
      - "appendEntries: commit(Math.min(request.commitIndex, prevIndex + entries.length)) → dropped"
      - "appendEntries: prevIndex + entries.length → prevIndex"
    "It only keeps something in memory that is never read again.":
      - "commit: waiting.delete(lastApplied) → dropped"
    "A read needs only some entry to commit, whatever it holds.":
      - "get: { type: 'get', ...request } → without type"
      - "get: { type: 'get', ...request } → without ...request"
  missed:
    "A deposed leader counts copies once more. It matters only if its entries are overwritten while it waits for one sync or reply.":
      - "submit: term === submittedIn → true"

plodding.js:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "raft: { term: 0, votedFor: null, log: [] } → without votedFor"
      - "entry: entry → true"
      - "valueAfter: last[request.client] ?? 0 → last[request.client]"
      - "elect: [role, durable, next, match] = ['leader', 0, {}, {}] → without next"
      - "elect: [role, durable, next, match] = ['leader', 0, {}, {}] → without match"
    "It only costs time or messages. A later heartbeat, timer or retry makes up for it.":
      - "rpc: { timeoutMs: 300 } → without timeoutMs"
      - "beat: ok → true (2)"
      - "beat: ok → false (2)"
      - "beat: Math.max(match[peer] + 1, Math.min(next[peer], prev)) → Math.min(next[peer], prev)"
      - "beat: match[peer] + 1 → match[peer] (2)"
      - "beat: Math.min(next[peer], prev) → prev"
      - "elect: state.log.length + 1 → state.log.length"
      - "raft: state.log.findIndex(isIts) + 1 || state.log.push({ term, type, request… → state.log.push({ term, type, request })"
    "The next request from the newer term deposes it, and no majority obeys it until then.":
      - "rpc: adopt(reply.term) → dropped"
    "The reply carries the newer term, so its receiver steps down and ignores the rest.":
      - "vote: term < state.term || isBehind → isBehind"
      - "entry: false → true"
    "Elections come a little earlier or later, which safety never depends on, and a settled leader still stays.":
      - "vote: wait() → dropped"
      - "raft: wait() → dropped"
      - "raft: Math.max(10, deadline - Date.now()) → 10"
      - "raft: Math.max(10, deadline - Date.now()) → deadline - Date.now()"
      - "raft: wait() → dropped (2)"
      - "raft: Date.now() >= deadline → >"
    "It cannot get a majority in a term that has a leader, and heartbeats still restart its timer.":
      - "entry: role = 'follower' → dropped"
    "Only leaders answer, and a new leader commits the whole log with its first entry.":
      - "entry: commitIndex = Math.max(commitIndex, Math.min(commit, entry ? prev + 1 … → dropped"
      - "entry: Math.max(commitIndex, Math.min(commit, entry ? prev + 1 : prev)) → commitIndex"
      - "entry: entry → false"
    "It only underestimates what is replicated or committed, and the next reply corrects that.":
      - "entry: Math.max(commitIndex, Math.min(commit, entry ? prev + 1 : prev)) → Math.min(commit, entry ? prev + 1 : prev)"
      - "beat: Math.max(match[peer], entry ? prev + 1 : prev) → entry ? prev + 1 : prev"
      - "beat: index > commitIndex → >="
      - "beat: index > commitIndex && termAt(index) === state.term → termAt(index) === state.term"
      - "raft: Math.max(durable, index) → index"
    "A further vote makes it the leader again, which only resets what it knows about the followers.":
      - "elect: !ok || role !== 'candidate' → !ok"
    "Syncs finish in order, so this one finishes before the next election is won, and winning resets `durable`.":
      - "raft: state.term === term → true"
    "Another check covers the same case.":
      - "raft: commitIndex < index && state.term === term → commitIndex < index"
    "Nobody reads that field.":
      - "raft: type === 'get' → true"

pre-vote.js:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "termOf: index === 0 → false"
      - "step: message.is !== 'stale' → true"
    "It syncs more often than it has to.":
      - "raft: false → true"
      - "flush: isDirty → true"
      - "flush: [isDirty, isSyncing] = [false, true] → without isDirty"
      - "flush: false → true"
    "Elections come a little earlier or later, which safety never depends on, and a settled leader still stays.":
      - "postpone: now() + 300 → now()"
      - "vote: !isTrial → true (2)"
      - "vote: !isTrial → false (2)"
      - "raft: postpone() → dropped"
      - "raft: now() >= deadline → >"
    "Its messages wait for the sync, so it cannot win a later term before the sync ends.":
      - "flush: role === 'leader' && term === storedIn → role === 'leader'"
    "It only costs time or messages. A later heartbeat, timer or retry makes up for it.":
      - "flush: isDirty || outbox.length > 0 → isDirty"
      - "flush: isDirty || outbox.length > 0 → outbox.length > 0"
      - "flush: isDirty || outbox.length > 0 → false"
      - "flush: flush() → dropped"
      - "granted: peers.forEach(sendEntries) → dropped"
      - "append: Math.min(index - 1, log.length) → index - 1"
      - "stored: index > progress[from].match → >="
      - "stored: isNews && index < log.length → isNews"
      - "stored: isNews && index < log.length → index < log.length"
      - "stored: isNews && index < log.length → false"
      - "stored: index < log.length → <="
      - "stored: sendEntries(from) → dropped"
      - "behind: sendEntries(from) → dropped"
      - "step: flush() → dropped"
      - "raft: peers.forEach(sendEntries) → dropped"
      - "raft: flush() → dropped"
      - "raft: role === 'leader' && now() >= beatAt → role === 'leader'"
      - "raft: now() >= beatAt → >"
      - "raft: beatAt = now() + 75 → dropped"
      - "raft: now() + 75 → now()"
      - "acknowledge: progress[who].match + 1 → progress[who].match"
      - "behind: role !== 'leader' || index + 1 >= progress[from].next → role !== 'leader'"
      - "behind: role !== 'leader' || index + 1 >= progress[from].next || index < progr… → role !== 'leader' || index + 1 >= progress[from].next"
      - "behind: index + 1 → index"
      - "behind: index + 1 >= progress[from].next → >"
    "A vote or a new entry saves the term with it, and the majority that elected the leader has saved it already.":
      - "follow: [term, vote, isDirty] = [newTerm, null, true] → without isDirty"
      - "follow: true → false"
    "The hint in a refusal is optional, and clients try every server anyway.":
      - "follow: [role, leader, ballot] = ['follower', newLeader, null] → without leader"
      - "stand: [ballot, leader] = [{ isTrial, voters: new Set() }, null] → without leader"
      - "granted: [role, leader, ballot] = ['leader', id, null] → without leader"
      - "raft: { leader } → without leader"
    "Votes come only in a term in which it has asked, and asking starts a new ballot.":
      - "follow: [role, leader, ballot] = ['follower', newLeader, null] → without ballot"
    "Pre-vote only avoids needless elections, and the task does not ask for it.":
      - "stand: !isTrial → true"
      - "vote: role !== 'leader' && now() - heardAt > 250 → role !== 'leader'"
      - "vote: role !== 'leader' && now() - heardAt > 250 → now() - heardAt > 250"
      - "vote: now() - heardAt → now()"
      - "vote: now() - heardAt > 250 → >="
      - "append: heardAt = now() → dropped"
      - "raft: true → false"
    "Its trial elections fail as long as the others hear from the leader.":
      - "append: postpone() → dropped"
      - "raft: role !== 'leader' && now() >= deadline → now() >= deadline"
    "It counts votes by its ballot, and no rule needs the role of candidate.":
      - "stand: [term, vote, role, isDirty] = [term + 1, id, 'candidate', true] → without role"
    "It only underestimates what is replicated or committed, and the next reply corrects that.":
      - "acknowledge: Math.max(progress[who].match, index) → index"
      - "commitTo: Math.max(commitIndex, index) → index"
    "Nobody reads that field.":
      - "commitTo: op === 'get' → true"
    "It also answers an old attempt, whose entry is committed and whose client has moved on.":
      - "commitTo: sessions[client].seq === seq → true"
    "A further vote makes it the leader again, which only resets what it knows about the followers.":
      - "granted: [role, leader, ballot] = ['leader', id, null] → without ballot"
    "Reads go through the log, so the empty entry is optional.":
      - "granted: store(log.length + 1, { term }) → dropped"
    "It cannot get a majority in a term that has a leader, and heartbeats still restart its timer.":
      - "append: follow(term, from) → dropped"
    "Only leaders answer, and a new leader commits the whole log with its first entry.":
      - "append: commitTo(Math.min(message.commitIndex, index + entries.length)) → dropped"
      - "append: index + entries.length → index"
    "The next request from the newer term deposes it, and no majority obeys it until then.":
      - "step: message.is !== 'stale' → false"
      - "step: post(from, { is: 'stale' }) → dropped"
    "A server that holds a trial has given up its election in that term, so the vote that it takes is wasted.":
      - "vote: !isTrial → true"

read-index.js:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "constructor: { term: 0, votedFor: null, log: [{ term: 0 }] } → without votedFor"
      - "entries: Math.min(commit, prev + entries.length) → commit"
    "It only costs time or messages. A later heartbeat, timer or retry makes up for it.":
      - "until: this.notify() → dropped"
      - "stepDown: this.notify() → dropped"
      - "call: { timeoutMs: 120 } → without timeoutMs"
      - "append: this.notify() → dropped"
      - "append: this.leads(term) → false (2)"
      - "append: this.advance() → dropped"
      - "feed: { match: end, next: end + 1 } → without next"
      - "feed: end + 1 → end"
      - "feed: false → true"
      - "feed: await this.until(() => isDue || follower.next <= this.last || this.rou… → this.until(() => isDue || follower.next <= this.last || this.round > r…"
      - "feed: await this.until(() => isDue || follower.next <= this.last || this.rou… → dropped"
      - "feed: isDue || follower.next <= this.last → isDue"
      - "feed: isDue || follower.next <= this.last || this.round > round → isDue || follower.next <= this.last"
      - "feed: follower.next <= this.last → <"
      - "feed: this.round > round → >="
      - "commit: this.notify() → dropped"
      - "serve: type === 'get' → true"
      - "serve: type === 'get' → false (2)"
    "It only keeps something in memory that is never read again.":
      - "notify: waiter.condition() && this.waiters.delete(waiter) → waiter.condition()"
      - "feed: clearTimeout(timer) → dropped"
    "A vote or a new entry saves the term with it, and the majority that elected the leader has saved it already.":
      - "stepDown: this.save() → dropped"
    "Forwarding is optional, and a request that reaches the wrong server is refused.":
      - "stepDown: { role: 'follower', leader: null } → without leader"
      - "onTimeout: { term, role: 'candidate', votedFor: this.machine.id, leader: null } → without leader"
      - "lead: { role: 'leader', leader: this.machine.id, hasHeard: true, durable: 0 … → without leader"
      - "entries: { role: 'follower', leader: from } → without leader"
      - "serve: this.role !== 'leader' && leader → leader"
      - "serve: this.role !== 'leader' && leader && !isForwarded → false"
      - "serve: return machine.call(leader, 'forward', { type, request }) → dropped"
      - "start: false → true"
    "The hint in a refusal is optional, and clients try every server anyway.":
      - "serve: { leader: null } → without leader"
    "The next request from the newer term deposes it, and no majority obeys it until then.":
      - "call: reply?.term > this.term → false"
      - "call: this.stepDown(reply.term) → dropped"
      - "start: { ...(request.term === raft.term && raft[type](request, from)), term: … → without term"
    "Another check covers the same case.":
      - "call: this.term === term → true"
      - "onTimeout: this.term !== term → false"
      - "onTimeout: return → dropped (2)"
      - "onTimeout: reply?.ok && --missing === 0 && this.term === term → reply?.ok && --missing === 0"
      - "onTimeout: reply?.ok && --missing === 0 && this.term === term && this.role === 'c… → reply?.ok && --missing === 0 && this.term === term"
      - "feed: !reply || !this.leads(term) → !reply"
      - "serve: !this.leads(term) || (this.commitIndex >= index && this.agreed(round, … → this.commitIndex >= index && this.agreed(round, 'round') >= round"
    "Stepping down when nobody answers is optional, and until its term ends it is the rightful leader.":
      - "onTimeout: !this.hasHeard → false"
      - "onTimeout: this.stepDown(this.term) → dropped"
      - "onTimeout: this.hasHeard = false → dropped"
      - "onTimeout: false → true"
      - "lead: { role: 'leader', leader: this.machine.id, hasHeard: true, durable: 0 … → without hasHeard"
      - "lead: true → false"
      - "leads: this.role === 'leader' && this.term === term → this.term === term"
    "Elections come a little earlier or later, which safety never depends on, and a settled leader still stays.":
      - "lead: this.restartTimer() → dropped"
      - "vote: this.restartTimer() → dropped"
    "A read still waits until every entry of an earlier term is committed, and then sees all that is.":
      - "lead: this.last + 1 → this.last (2)"
      - "serve: Math.max(this.first, this.commitIndex) → this.first"
    "Syncs finish in order, so this one finishes before the next election is won, and winning resets `durable`.":
      - "append: this.leads(term) → true"
    "Every request carries the empty entry of its term, so no acknowledgement ends at an older one.":
      - "advance: this.log[index].term === this.term → true"
    "It cannot get a majority in a term that has a leader, and heartbeats still restart its timer.":
      - "entries: Object.assign(this, { role: 'follower', leader: from }) → dropped"
      - "entries: { role: 'follower', leader: from } → without role"
    "Only leaders answer, and a new leader commits the whole log with its first entry.":
      - "entries: this.commit(Math.min(commit, prev + entries.length)) → dropped"
      - "entries: prev + entries.length → prev"
      - "feed: { prev, prevTerm: this.log[prev].term, entries: this.log.slice(prev + … → without commit"
    "Nobody reads that field.":
      - "serve: type === 'get' → true (3)"
    "It clears its vote only after leading that term, when its empty entry makes it refuse every rival.":
      - "stepDown: term > this.term → >="
      - "stepDown: term > this.term → true"
    "Every wait of an earlier term ends before it can win another election.":
      - "leads: this.role === 'leader' && this.term === term → this.role === 'leader'"
    "Each hint leads to a server with a later term, so forwarding cannot loop.":
      - "serve: this.role !== 'leader' && leader && !isForwarded → this.role !== 'leader' && leader"
      - "forward: true → false"
    "It steps down for a late request, which costs an election.":
      - "start: request.term > raft.term → >="
      - "start: request.term > raft.term → true"
  missed:
    "A deposed leader counts copies once more. It matters only if its entries are overwritten while it waits for one sync or reply.":
      - "append: this.leads(term) → true (2)"
