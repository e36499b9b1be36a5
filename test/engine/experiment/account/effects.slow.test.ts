import { describe, expect, it } from 'vitest'
import { resolveLabWithBuiltIns } from '#/engine/player/tasks/lab-evaluator.ts'
import { parseTiny, tinyLesson } from '../../../course/tiny-lesson.ts'
import { experimentIn } from '../toy-experiment.ts'

const lesson = tinyLesson.lesson.replace(/^## .*/ms, '## A page\n\nSome words.\n')
const KEYS = 'keys: { w: { do: write(alice x 1), label: Alice writes }, r: { do: read(bob x), label: Bob reads } }'

const toy =
  (nodes, roles, more = '') =>
  (...steps) => {
    const lab = `nodes: { ${nodes} }\nroles: { ${roles} }\nnetwork: { latencyMs: 20 }\nuntilMs: 3000\n${KEYS}\n${more}`
    const { story, impact } = experimentIn(resolveLabWithBuiltIns(parseTiny({ lesson, lab }).lab), ...steps)
    return { impact, words: story.join('\n') }
  }

const client = (config = 'retries: 0') => `client: { protocol: client, config: { timeoutMs: 500, ${config} } }`
const asks = (alice, bob) =>
  `alice: { role: client, config: { servers: [${alice}] } }, bob: { role: client, config: { servers: [${bob}] } }`

const servers = (config?) =>
  toy(`${asks('n1', 'n2')}, n1..n2: { role: store }`, `${client(config)}, store: { protocol: server }`)
const replicas = (store, more?) =>
  toy(`${asks('n1', 'n3')}, n1..n3: { role: store }`, `${client()}, store: ${store}`, more)
const quorum = (w, r) => replicas(`{ protocol: quorum, config: { w: ${w}, r: ${r} } }`)
const failover = replicas(
  '{ protocol: primary-backup, config: { failover: automatic, heartbeatMs: 80, electMs: 300 } }',
)
const cached = (config = '', more = '') =>
  toy(
    `${asks('db', 'cache')}, cache: { role: cache }, db: { role: store }`,
    `${client()}, store: { protocol: server }, cache: { protocol: cache, config: { downstream: [db], ttlMs: 9000, timeoutMs: 300, ${config} } }`,
    more,
  )
const crowdOf = (who, startMs = 0) =>
  `workloads: { fans: { clients: [${who}], ratePerS: 50, mix: { read: 1 }, keys: [x], startMs: ${startMs}, count: 60 } }`
const crowd = toy(
  `${asks('n1', 'n1')}, n1: { role: store }`,
  `${client()}, store: { protocol: server }`,
  crowdOf('bob'),
)

describe('surviving has a reason', () => {
  it('a retry, which cannot know that only the answer was lost', () => {
    const retrying = servers('retries: 2')
    const lostRequest = retrying('r@10', [10, "drop Bob's read to n2"])
    expect(lostRequest.words).toMatch(/When no answer came from n2, Bob tried again, and that try got through\.$/)
    expect(lostRequest.impact).toBe('survival')
    expect(retrying('r@10', [30, "drop n2's answer to Bob"]).words).toContain('only the answer was lost')
  })

  it('a quorum that is still there, and not one that is gone', () => {
    expect(quorum(2, 2)('w@100', [0, 'kill n2'])).toMatchObject({
      impact: 'survival',
      words: expect.stringContaining(
        "n1 needed only 2 machines for Alice's request, so it answered without waiting for n2.",
      ),
    })
    const { impact, words } = quorum(3, 1)('w@100', [0, 'kill n2'])
    expect(impact).toBe('harm')
    expect(words).not.toContain('without waiting')
  })

  it('a cache, but only on a hit', () => {
    expect(cached()('w@10 r@200 r@1000', [500, 'kill the db']).words).toContain('The cache still had a copy')
    expect(cached()('w@10 r@1000', [500, 'kill the db']).words).not.toContain('still had a copy')
  })

  it('is not claimed for a try that was lost too', () => {
    const { impact, words } = servers('retries: 2')('r@100', [0, 'kill n2'])
    expect(impact).toBe('harm')
    expect(words).not.toMatch(/got through|did not have to/)
  })
})

describe('harm has a reason', () => {
  it('an old answer names the copy that did not arrive', () => {
    const { impact, words } = quorum(1, 1)('w@100 r@250', [0, 'cut off n3'])
    expect(impact).toBe('harm')
    expect(words).toMatch(
      /Bob reads .*\n(.*\n)?Alice's write has not reached n3, because your cut stopped n1's copy to n3\./,
    )
  })

  it('a takeover names the silence, and a split brain the cut', () => {
    const killed = failover('r@100', [1000, 'kill n1'])
    expect(killed.words).toMatch(/n2 takes over\nn2 had heard nothing from n1 for 300 ms, so it took n1 for dead\.$/m)
    expect(killed.impact).toBe('takeover')
    const { words } = failover('r@100', [1000, 'cut off n1'])
    expect(words).toContain('To n2, a cut link looks just like a crash.')
    expect(words).toContain('n1 carries on as before, because it cannot hear n2.')
  })

  it('an election is won by the majority, and not by a machine that is cut off', () => {
    const raft = replicas('{ protocol: raft }')
    const results = ['n1', 'n2', 'n3'].map(
      node => raft('w@1500 r@1700', [2000, `cut off ${node}`]).words.match(/started an election, (.*?)\./)?.[1],
    )
    expect(results.sort()).toEqual(['and won it', 'but it cannot reach a majority', 'but it cannot reach a majority'])
  })

  it('a request that waits for ever', () => {
    const patient = toy(
      `${asks('n1', 'n1')}, n1: { role: store }`,
      'client: { protocol: client, config: { timeoutMs: 900000, retries: 0 } }, store: { protocol: server }',
      'deadlineMs: 900000',
    )
    expect(patient('r@100', [0, 'kill n1']).words).toContain('Bob is left waiting\nn1 was dead.')
  })
})

describe("the story's own failure is told apart", () => {
  const story = 'crash(n1)@10 w@500 r@500'

  it("from the learner's", () => {
    const { impact, words } = servers()(story, [0, 'kill n2'])
    expect(impact).toBe('harm')
    expect(words).toMatch(/n1 was dead\..*\nKilling n2 has no part in that: this request fails anyway\./)
    expect(words.match(/this request fails/g)).toHaveLength(1)
  })

  it("also if the learner's fault gets there first", () => {
    const { impact, words } = servers()(story, [0, 'cut Alice – n1'])
    expect(impact).toBe('change')
    expect(words).toContain('But this request fails even without your cut.')
  })

  it('in a crowd, by its count', () => {
    const { words } = crowd('cut(bob|n1)@100 heal@300', [600, 'kill n1'])
    expect(words).toMatch(/That makes \d+ failed requests since you killed n1\. Otherwise there would have been \d+\./)
  })
})

describe('a crowd', () => {
  it.each(['kill n1', 'cut off n1'])('has one reason, although some requests were under way: %s', fault => {
    const { impact, words } = crowd('w@10', [500, fault])
    expect(impact).toBe('harm')
    expect(words).toMatch(/^(n1 was dead|The link to n1 was cut)\.$/m)
    expect(words).not.toContain('cases')
  })

  it("shares the reason of the cache's one read", () => {
    const { words } = cached('coalesce: true', crowdOf('bob', 200))('w@10', [100, 'kill the db'])
    expect(words).toContain('The db was dead.')
    expect(words).not.toContain('cases')
  })
})

describe('a fault that nobody meets', () => {
  it('is said to be so', () => {
    expect(servers()('w@10 r@1000', [500, 'kill n1'])).toMatchObject({
      impact: 'unneeded',
      words: expect.stringContaining("Bob's request did not have to go through n1."),
    })
  })

  it('is not, if the request uses the machine after its restart', () => {
    expect(servers()('restart(n2)@800 r@1000', [500, 'kill n2']).words).not.toContain('did not have to')
  })

  it('has no part in a failure just before it', () => {
    expect(servers()('crash(n1)@10 w@100', [600, 'cut Alice – n1']).impact).toBe('none')
  })

  it('adds nothing to an earlier one', () => {
    expect(servers()('w@10 r@1000', [400, 'kill n2'], [500, 'kill n1']).impact).toBe('none')
  })
})
