import type { Plan } from '../run/plan.ts'
import type { Outcome, Runner } from './runner.ts'

/** The work that shrinking one run may take. */
const BUDGET = 40_000

export const sizeOf = ({ requests, faults }: Plan): number => requests.length + faults.length

/**
 * Removes requests and faults for as long as the rule stays broken: first in large chunks, then one by one, as in delta debugging.
 * It only ever removes, so the result is still a day that the task allows.
 */
export const shrink = async (runner: Runner, failing: Outcome, rule: string): Promise<Plan> => {
  const limit = runner.work + BUDGET - failing.work
  let best = failing.plan
  const tryWithout = async (part: 'requests' | 'faults', start: number, end: number): Promise<void> => {
    const rest = best[part].filter((item, index) => index < start || index >= end || ('keep' in item && item.keep))
    if (rest.length === best[part].length || runner.work > limit) return
    const candidate = { ...best, [part]: rest }
    const { breaches, plan } = await runner.run(candidate)
    // Faults that found nothing to strike any more drop out, too.
    if (breaches.has(rule)) best = { ...candidate, faults: plan.faults }
  }
  for (let before = Infinity; sizeOf(best) < before; ) {
    before = sizeOf(best)
    for (const part of ['requests', 'faults'] as const)
      for (let chunk = best[part].length; chunk >= 1; chunk = chunk === 1 ? 0 : Math.ceil(chunk / 2))
        for (let end = best[part].length; end > 0; end -= chunk) await tryWithout(part, end - chunk, end)
  }
  return best
}
