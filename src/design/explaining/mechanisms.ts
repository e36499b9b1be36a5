import { formatSentence } from '#/engine/lab/story/sentence.ts'
import { isQuery, leavesSomething } from '../reading/effects.ts'
import { type Part, primaryWordOf } from '../reading/parts.ts'
import { type DesignPlan, partOf, type Request } from '../reading/plan.ts'
import { planOf } from '../reading/resolve-plan.ts'
import type { Design } from '../reading/schema.ts'
import { BREACH_MECHANISMS } from './mechanisms/breaches.ts'
import { FAILURE_MECHANISMS } from './mechanisms/failures.ts'
import { STALENESS_MECHANISMS } from './mechanisms/staleness.ts'

/** `{part}` is the part that the judge has named, and `{primary}` its word for a primary. */
interface MechanismTexts {
  /** Completes a line that begins with a number of requests: `12 lost on the network`. */
  readonly cause: string
  readonly name: string
  readonly explanation: string
  /** The first tip that a learner gets. It does not give away which decision to change. */
  readonly question: string
  readonly lesson: string
}

export const MECHANISMS = { ...FAILURE_MECHANISMS, ...BREACH_MECHANISMS, ...STALENESS_MECHANISMS } satisfies {
  readonly [name: string]: MechanismTexts
}

export type Mechanism = keyof typeof MECHANISMS

/** With these, what happens to a store after the request still decides what it holds in the end. */
const LOST_WRITES: readonly Mechanism[] = ['only-copy', 'lost-in-failover', 'split-brain', 'write-missing']

export const isLostWrite = (mechanism: Mechanism): boolean => LOST_WRITES.includes(mechanism)

/** Whether a request that calls the part also writes. One that only reads cannot put its work behind a queue. */
const hasWorkToQueue = ({ requests }: DesignPlan, part: string): boolean =>
  [...requests.values()].some(
    ({ allSteps }) =>
      allSteps.some(({ target }) => target.name === part) &&
      allSteps.some(({ action, target }) => action !== 'read' && ['database', 'queue'].includes(target.kind)),
  )

/** Whether only requests that change nothing call this app, each for a part of its answer. */
const suppliesPartOfAnswer = ({ requests }: DesignPlan, part: Part): boolean => {
  const users = [...requests.values()].filter(
    ({ entry, allSteps }) => entry === part || allSteps.some(({ target }) => target === part),
  )
  const queriesAmongOthers = ({ steps, allSteps }: Request): boolean =>
    !allSteps.some(leavesSomething) && steps.length > 1 && steps.some(step => step.target === part && isQuery(step))
  return users.length > 0 && users.every(queriesAmongOthers)
}

/** The usual texts about an outage suggest a spare machine, which does not suit every part. */
const outageTextsOf = (plan: DesignPlan, part: Part): Partial<MechanismTexts> => {
  if (part.kind === 'provider')
    return {
      explanation:
        'You cannot run a spare of an outside service. While {part} is down, a request that needs its answer fails.',
      question: MECHANISMS.errors.question,
    }
  if (part.machines.length > 1 || !suppliesPartOfAnswer(plan, part)) return {}
  return {
    explanation:
      'Only one part of the answer comes from {part}. But the request requires that part, so it fails as a whole.',
    question: 'Would the rest of the answer be of use without {part}?',
    lesson: 'base/basically-available',
  }
}

export const mechanismTextsOf = (
  design: Design,
  { mechanism, part }: { readonly mechanism: Mechanism; readonly part: string },
): MechanismTexts => {
  const plan = planOf(design)
  const blamed = partOf(plan, part)
  const { name, cause, explanation, question, lesson } = {
    ...MECHANISMS[mechanism],
    ...(mechanism === 'machine-down' && outageTextsOf(plan, blamed)),
    ...(mechanism === 'workers-blocked' &&
      !hasWorkToQueue(plan, part) && { lesson: MECHANISMS['slow-optional'].lesson }),
  }
  const { called } = blamed
  const primary = primaryWordOf(blamed)
  const fill = (text: string): string => formatSentence(text, { part: [called], primary: [primary] })
  return {
    name: fill(name),
    lesson,
    cause: cause.replace('{primary}', primary).replaceAll('{part}', () => called),
    explanation: fill(explanation),
    question: fill(question),
  }
}
