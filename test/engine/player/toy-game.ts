import { openToy } from '../../tui/screens/lesson/toy-lesson.ts'

export const labWith = goal => `
nodes: { alice: { role: client }, bob: { role: client }, n1: { role: store } }
roles: { client: { protocol: client, config: { servers: [n1], timeoutMs: 500 } }, store: { protocol: server } }
network: { latencyMs: 100 }
untilMs: 3000
keys:
  w: write(alice x 1)
  r: read(bob x)
  k: crash(n1)
  p: cut(alice|n1)
  h: heal
  l: drop(reply from n1)@when(sent reply from n1)
knobs:
  distance:
    key: f
    restarts: true
    values: { far: {}, middle: { network: { latencyMs: 50 } }, near: { network: { latencyMs: 10 } } }
  retries: { key: o, restarts: true, values: { none: {}, two: { set: { client.retries: 2 } } } }
goals:
  - { id: goal, say: The goal, why: That is why., tips: [A question., The idea., The keys.], ${goal} }
`

export const READ_GOAL = 'when: bob.read ok =1, solution: w@0 r@300'
export const CRASH_RULE = 'lost: [{ when: did crash, because: Nobody restarts n1. }]'

/** Bob has to read Alice's write. `rules` are further fields of the goal. */
export const openMoves = (keys, rules = '') =>
  openToy(`## Page\ngoal: goal\nkeys: ${keys}\nmoves: at-once\n`, undefined, labWith(`${READ_GOAL}, ${rules}`))

/** Alice needs a quick answer. `because` is the cause of a slow one. */
export const openSwitches = because => {
  const steps = `steps: [{ say: quick, when: measure latency max <= 50, because: ${because} }]`
  const lab = labWith(`${steps}, solution: { knobs: { distance: near }, do: w@0 }`)
  return openToy('## Page\ngoal: goal\nkeys: f o\nstart: w@0\n', undefined, lab)
}

export const play = (trial, keys) => keys.split(' ').reduce((before, key) => before.press(key).play(), trial)
