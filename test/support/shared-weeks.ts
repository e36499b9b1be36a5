import { judgeDesign as judge } from '../../src/design/judging/judge-design.ts'
import { memoizeWeakly } from '../../src/kernel/memoize-last.ts'

// Many tests of the design screens press the same keys, and a week depends on its design and its round alone.

const weeksOf = memoizeWeakly(() => new Map())

/**
 * `bundled-sources.ts` gives this to `design-work.ts` in place of the function of the same name. A week that is shared
 * still takes as many slices, and reports the same progress between them.
 */
export function* judgeDesign(design, { brief, ...demands }, onProgress = _results => {}) {
  const key = JSON.stringify([design, demands])
  const known = weeksOf(brief).get(key)
  if (known) {
    for (const step of known.steps) step === 'slice' ? yield : onProgress(step)
    return known.results
  }
  const steps = []
  const work = judge(design, demands, results => {
    steps.push(results)
    onProgress(results)
  })
  let next = work.next()
  for (; !next.done; next = work.next()) {
    steps.push('slice')
    yield
  }
  weeksOf(brief).set(key, { steps, results: next.value })
  return next.value
}
