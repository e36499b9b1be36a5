# The mutants that `npm run bench mutation small` does not kill, by file, label and reason. They are model-labelled.
# - harmless: the mutant is still a right solution, so the judge must pass it.
# - missed: it is a real bug, and docs/reference/exercises.md names it.

pay-once/solution.ts:
  harmless:
    "The default timeout also keeps within the limits of the task.":
      - "buy: { timeoutMs: 500 } → without timeoutMs"
    "The bank never refuses, and the customer repeats an order that the shop gives up on.":
      - "buy: error.code !== 'timeout' || attempt === 5 → error.code !== 'timeout'"
      - "buy: error.code !== 'timeout' || attempt === 5 → attempt === 5"
      - "buy: error.code !== 'timeout' || attempt === 5 → true"
      - "buy: error.code !== 'timeout' || attempt === 5 → false"
      - "buy: throw error → dropped"
    "It waits or tries a little more or less, within the limits of the task.":
      - "buy: await machine.sleep(Math.random() * 100 * 2 ** attempt) → machine.sleep(Math.random() * 100 * 2 ** attempt)"
      - "buy: await machine.sleep(Math.random() * 100 * 2 ** attempt) → dropped"

pay-once/patient-backoff.ts:
  harmless:
    "It waits or tries a little more or less, within the limits of the task.":
      - "pay: await machine.sleep(waitMs) → machine.sleep(waitMs)"
      - "pay: await machine.sleep(waitMs) → dropped"
    "It sends messages that change nothing, within the limits of the task.":
      - "buy: !payments.has(order) → true"

pay-once/stored-key.ts:
  harmless:
    "The default timeout also keeps within the limits of the task.":
      - "buy: { timeoutMs: 500 } → without timeoutMs"

last-seat/first-ally.ts:
  harmless:
    "The default timeout also keeps within the limits of the task.":
      - "ask: { timeoutMs: 3000 } → without timeoutMs"
    "An office that is not cut off reaches at least one peer at the first attempt.":
      - "ask: ask(peer) → dropped"

own-writes/page-in-cookie.ts:
  harmless:
    "Equal versions have equal values.":
      - "load: page.version < cookie.version → <="

own-writes/waits-for-replica.ts:
  harmless:
    "It waits or tries a little more or less, within the limits of the task.":
      - "load: await machine.sleep(700) → machine.sleep(700)"
      - "load: await machine.sleep(700) → dropped"

likes/solution.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "like: return {} → dropped"

likes/chatty.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "like: return {} → dropped"

likes/unique-likes.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "like: return {} → dropped"

cart/solution.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "add: return {} → dropped"
      - "remove: return {} → dropped"

cart/chatty.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "add: return {} → dropped"
      - "remove: return {} → dropped"
    "A tombstone may be kept for longer.":
      - "cart: Date.now() - atMs > 86_400_000 → >="
      - "cart: Date.now() - atMs > 86_400_000 → false"
      - "cart: removedAt.delete(tag) → dropped"

cart/ordered-changes.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "publish: return {} → dropped"

chat-order/solution.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "post: return {} → dropped"

chat-order/hybrid-clock.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "post: return {} → dropped"

chat-order/whole-history.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "post: return {} → dropped"

breaker/solution.ts:
  harmless:
    "It waits or tries a little more or less, within the limits of the task.":
      - "page: failures >= 3 → >"
      - "page: nextTrial = performance.now() + 2000 → dropped (2)"
    "The task leaves more room than this millisecond.":
      - "page: performance.now() < nextTrial → <="

breaker/background-probe.ts:
  harmless:
    "The default timeout also keeps within the limits of the task.":
      - "ask: { timeoutMs: 400 } → without timeoutMs"
    "It waits or tries a little more or less, within the limits of the task.":
      - "probe: pauseMs = Math.min(2 * pauseMs, 8000) → dropped"
      - "probe: Math.min(2 * pauseMs, 8000) → 8000"
    "The next good call resets the count before a single call can fail.":
      - "probe: failures = 0 → dropped"

breaker/health-check.ts:
  harmless:
    "The default timeout also keeps within the limits of the task.":
      - "ask: { timeoutMs: 400 } → without timeoutMs"
    "It waits or tries a little more or less, within the limits of the task.":
      - "page: failures >= 5 → >"

durable-ok/solution.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "put: return {} → dropped"

durable-ok/one-at-a-time.ts:
  harmless:
    "Each request still waits for a sync that began after its work.":
      - "inTurn: await machine.disk.sync() → machine.disk.sync()"
      - "inTurn: await machine.disk.sync() → dropped"
      - "inTurn: queue = done → dropped"
    "A handler that returns nothing answers {}.":
      - "put: return {} → dropped"

durable-ok/readers-sync.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "put: return {} → dropped"

fencing/solution.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "write: return {} → dropped"

fencing/asks-in-turn.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "write: return {} → dropped"

fencing/durable-fence.ts:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "access: machine.disk.get('highest') ?? 0 → machine.disk.get('highest')"
    "Nothing crashes in this task.":
      - "access: await machine.disk.sync() → machine.disk.sync()"
      - "access: await machine.disk.sync() → dropped"

retry-storm/solution.ts:
  harmless:
    "It concerns a case that the task rules out.":
      - "job: !['busy', 'timeout'].includes(error.code) → false"
      - "job: throw error → dropped"
  missed:
    "Four clients would have to draw a very short first pause and a long second one.":
      - "job: Math.min(2 * pauseMs, 20_000) → 20_000"

retry-storm/slowest.ts:
  harmless:
    "The clients call in step only twice in the longest outage, which the task allows.":
      - "job: (attempt === 0 ? 2000 : 34_500) + 50 * Number(machine.id.slice(1)) → attempt === 0 ? 2000 : 34_500"

n-plus-one/solution.ts:
  harmless:
    "It sends messages that change nothing, within the limits of the task.":
      - "page: start < ids.length → <="

big-list/long-pauses.ts:
  harmless:
    "It waits or tries a little more or less, within the limits of the task.":
      - "export: await machine.sleep(1000) → machine.sleep(1000)"
      - "export: await machine.sleep(1000) → dropped"

replay/solution.ts:
  harmless:
    "The task leaves more room than this millisecond.":
      - "order: ageMs > 6000 → >="
    "It concerns a case that the task rules out.":
      - "order: ageMs > 6000 || ageMs < -3000 → ageMs > 6000"
      - "order: ageMs < -3000 → <="
  missed:
    "It forgets a nonce in the last millisecond in which its order is accepted.":
      - "order: ageOf(old.signedAt) <= 6000 → <"

replay/one-at-a-time.ts:
  harmless:
    "The task leaves more room than this millisecond.":
      - "order: Date.now() - order.signedAt > 8000 → >="

replay/wait-after-restart.ts:
  harmless:
    "The task leaves more room than this millisecond.":
      - "order: Date.now() <= opensAt → <"
  missed:
    "It drops an order that arrives in the last millisecond of its 3 s.":
      - "order: Date.now() - order.signedAt > 5000 → >="

moving-server/solution.ts:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "app: { host: '', port: 0, ttlMs: 0 } → without host"
      - "app: { host: '', port: 0, ttlMs: 0 } → without port"
      - "app: { host: '', port: 0, ttlMs: 0 } → without ttlMs"
    "The task leaves more room than this millisecond.":
      - "quote: performance.now() >= expiresMs → >"
    "The default timeout also keeps within the limits of the task.":
      - "quote: { timeoutMs: 300 } → without timeoutMs"
    "It concerns a case that the task rules out.":
      - "quote: !['closed', 'timeout'].includes(error.code) → false"
      - "quote: throw error → dropped"
      - "quote: attempt === 4 → false"
    "It waits or tries a little more or less, within the limits of the task.":
      - "quote: await machine.sleep(Math.random() * 50 * 2 ** attempt) → machine.sleep(Math.random() * 50 * 2 ** attempt)"
      - "quote: await machine.sleep(Math.random() * 50 * 2 ** attempt) → dropped"

moving-server/slowest.ts:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "app: { host: '', port: 0, ttlMs: 0 } → without host"
      - "app: { host: '', port: 0, ttlMs: 0 } → without port"
      - "app: { host: '', port: 0, ttlMs: 0 } → without ttlMs"
    "The task leaves more room than this millisecond.":
      - "quote: performance.now() >= expiresMs → >"
    "It waits or tries a little more or less, within the limits of the task.":
      - "quote: performance.now() + address.ttlMs + 450 → performance.now() + address.ttlMs"
    "The default timeout also keeps within the limits of the task.":
      - "quote: { timeoutMs: 1400 } → without timeoutMs"

rate-limit/slowest.ts:
  harmless:
    "It then looks at an empty queue more often, which does no harm.":
      - "work: queue.length === 0 → false"

rate-limit/solution.ts:
  harmless:
    "It concerns a case that the task rules out.":
      - "deliver: error.code !== 'slow-down' → false"
      - "deliver: throw error → dropped"
    "No answer depends on what it leaves out.":
      - "invite: waiting.add(guest) → dropped"

rate-limit/shared-deadline.ts:
  harmless:
    "The task leaves more room than this millisecond.":
      - "invite: Date.now() < notBefore → <="
    "It concerns a case that the task rules out.":
      - "invite: error.code !== 'slow-down' → false"
      - "invite: throw error → dropped"

egress/solution.ts:
  harmless:
    "It sends messages that change nothing, within the limits of the task.":
      - "ship: versions[key] === version → true"
    "It concerns a case that the task rules out.":
      - "ship: error.code !== 'timeout' → false"
      - "ship: throw error → dropped"
    "No answer depends on what it leaves out.":
      - "put: table[key] = value → dropped"
    "A handler that returns nothing answers {}.":
      - "put: return {} → dropped"
    "The value that it gets instead behaves the same wherever it is used.":
      - "delta: version <= (versions[key] ?? 0) → <"
      - "delta: versions[key] ?? 0 → versions[key]"

egress/chatty.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "put: return {} → dropped"
    "It sends messages that change nothing, within the limits of the task.":
      - "replica: machine.id === 'boston' → true"
      - "have: version === latest || Date.now() - sentMs < 500 → version === latest"
      - "have: version === latest || Date.now() - sentMs < 500 → Date.now() - sentMs < 500"
      - "have: version === latest || Date.now() - sentMs < 500 → false"
      - "have: Date.now() - sentMs → Date.now()"
      - "have: return → dropped"
      - "have: sentMs = Date.now() → dropped"
      - "have: row.version > version → >="
    "The task leaves more room than this millisecond.":
      - "have: Date.now() - sentMs < 500 → <="
    "Equal versions have equal values.":
      - "rows: version <= latest → <"
    "An old message also sets the version back, so the copy asks for the newer rows again.":
      - "rows: version <= latest → false"
      - "rows: return → dropped"

egress/pull-the-log.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "put: return {} → dropped"
    "It sends messages that change nothing, within the limits of the task.":
      - "replica: machine.id === 'boston' → true"
      - "pull: start < log.length → <="
      - "pull: start < log.length → true"

mixed-versions/unknown-fields.ts:
  harmless:
    "It sends messages that change nothing, within the limits of the task.":
      - "move: address.city !== city → true"

outbox/solution.ts:
  harmless:
    "The promise is returned, or nothing follows it.":
      - "place: await machine.call('db', 'commit', { insert }) → machine.call('db', 'commit', { insert })"
      - "shop: await Promise.allSettled(ids.map(relay)) → Promise.allSettled(ids.map(relay))"

outbox/eager-relay.ts:
  harmless:
    "The promise is returned, or nothing follows it.":
      - "place: await machine.call('db', 'commit', { insert }) → machine.call('db', 'commit', { insert })"

outbox/intent-log.ts:
  harmless:
    "A handler that returns nothing answers {}.":
      - "carryOut: return {} → dropped"

one-leader/solution.ts:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "server: { term: 0, votedFor: '' } → without term"
      - "server: { term: 0, votedFor: '' } → without votedFor"
    "It refuses a repeated request for its vote, which only a fault can cause.":
      - "vote: term < last.term → <="
      - "vote: term === last.term && candidate !== last.votedFor → term === last.term"
      - "vote: { term, votedFor: candidate } → without votedFor"

one-leader/keeps-asking.ts:
  harmless:
    "The value that it gets instead behaves the same wherever it is used.":
      - "server: { term: 0, votedFor: '' } → without term"
      - "server: { term: 0, votedFor: '' } → without votedFor"
    "It refuses a repeated request for its vote, which only a fault can cause.":
      - "vote: term < last.term → <="
      - "vote: term === last.term && candidate !== last.votedFor → term === last.term"
      - "vote: { term, votedFor: candidate } → without votedFor"
    "The default timeout also keeps within the limits of the task.":
      - "ask: { timeoutMs } → without timeoutMs"

one-leader/spent-terms.ts:
  harmless:
    "The task sets no deadline for a campaign that does not win.":
      - "campaign: setTimeout(() => resolve({ leader: false }), 2000) → dropped"

register/solution.ts:
  harmless:
    "Equal versions have equal values.":
      - "isNewer: a.writer > b.writer → >="
      - "isNewer: a.count > b.count → >="
    "The value that it gets instead behaves the same wherever it is used.":
      - "register: { count: 0, writer: '', value: null } → without writer"
    "A handler that returns nothing answers {}.":
      - "write: return {} → dropped"

register/capped-backoff.ts:
  harmless:
    "Equal versions have equal values.":
      - "isNewer: a.writer > b.writer → >="
      - "isNewer: a.count > b.count → >="
    "The value that it gets instead behaves the same wherever it is used.":
      - "register: { count: 0, writer: '', value: null } → without writer"
    "It waits or tries a little more or less, within the limits of the task.":
      - "askPeer: Math.min(2 * waitMs, 25_000) → 25_000"
      - "askPeer: await machine.sleep(waitMs) → machine.sleep(waitMs)"
      - "askPeer: await machine.sleep(waitMs) → dropped"
    "A handler that returns nothing answers {}.":
      - "write: return {} → dropped"

register/gossip-rounds.ts:
  harmless:
    "Equal versions have equal values.":
      - "merge: other.version > state.version → >="
    "The timer sends the same message a moment later.":
      - "exchange: ping() → dropped"
    "It sends messages that change nothing, within the limits of the task.":
      - "register: waiting.size > 0 → >="
      - "register: waiting.size > 0 && ping() → ping()"
      - "pong: round <= body.round && waiting.delete(round) → round <= body.round"
    "A handler that returns nothing answers {}.":
      - "write: return {} → dropped"

stale-price/solution.ts:
  harmless:
    "A fill still needs a lease that was in the cache before its read.":
      - "look: { value: lease, ifEqual: null } → without ifEqual"
    "The answer does not depend on the fill, which is sent at the same moment either way.":
      - "look: await machine.call('cache', 'set', { value: price, ifEqual: lease }) → machine.call('cache', 'set', { value: price, ifEqual: lease })"
    "A handler that returns nothing answers {}.":
      - "change: return {} → dropped"

stale-price/leaves-a-marker.ts:
  harmless:
    "The answer does not depend on the fill, which is sent at the same moment either way.":
      - "look: await machine.call('cache', 'set', { value: price, ifEqual: value }) → machine.call('cache', 'set', { value: price, ifEqual: value })"
    "A handler that returns nothing answers {}.":
      - "change: return {} → dropped"

stale-price/outwaits-the-fill.ts:
  harmless:
    "The answer does not depend on the fill, which is sent at the same moment either way.":
      - "look: await machine.call('cache', 'set', { value: price }) → machine.call('cache', 'set', { value: price })"
    "The second delete comes after every older fill, and is enough.":
      - "change: await machine.call('cache', 'delete', {}) → machine.call('cache', 'delete', {})"
      - "change: await machine.call('cache', 'delete', {}) → dropped"
    "A handler that returns nothing answers {}.":
      - "change: return {} → dropped"

stale-price/shares-the-lease.ts:
  harmless:
    "A fill still needs a lease that was in the cache before its read.":
      - "look: value ?? `${machine.id}-${++leases}` → `${machine.id}-${++leases}`"
      - "look: value === null → true"
    "The answer does not depend on the fill, which is sent at the same moment either way.":
      - "look: await machine.call('cache', 'set', { value: price, ifEqual: lease }) → machine.call('cache', 'set', { value: price, ifEqual: lease })"
    "A handler that returns nothing answers {}.":
      - "change: return {} → dropped"

warm-up/three-tries.ts:
  harmless:
    "It waits or tries a little more or less, within the limits of the task.":
      - "weather: attempt < 3 → <="
