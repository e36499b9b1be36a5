// What an engineer can tell from a file without running it. For most promises that is nothing.
import { requestOf } from '#/design/reading/plan.ts'
import { ancestorsOf, flatten, isGroup } from '#/design/reading/steps.ts'

const isEffect = ({ action }) => ['save', 'call', 'invoke'].includes(action)
const lineOf = step => [step, ...ancestorsOf(step)]
const isDurable = ({ kind, replication }) =>
  kind !== 'database' || ['synchronous', 'semi-synchronous', 'majority'].includes(replication)
const canBeLeftOut = step => step.isFallback || lineOf(step).some(each => each.optional || each.otherwise.length > 0)
const canBeUndone = step => lineOf(step).some(each => each.undo !== null)
const isSureToRun = step =>
  !canBeLeftOut(step) && lineOf(step).every(({ at }) => at.kind !== 'queue' || at.maxDeliveries === null)
const hasOneId = (step, { keys, retries }) =>
  (keys || retries === 0) && lineOf(step).every(each => each.key || !['call', 'invoke'].includes(each.action))

/** Of the request's own list of steps: the position of the one that holds this step. */
const positionOf = (step, { steps }) => steps.indexOf(lineOf(step).at(-1))

export const expectedVerdictOf = (plan, promise): 'holds' | 'breaks' | undefined => {
  const request = requestOf(plan, promise.request)
  const { allSteps, clients } = request
  const named = (name: string) => allSteps.filter(step => step.name === name && step.action !== 'read')
  const mayStop = allSteps.some(({ stopIfDone }) => stopIfDone)
  const takes = allSteps.some(({ action }) => action === 'take')
  // A request that fails even on a calm day may never get far enough to break anything.
  const isDoomed = allSteps.some(({ action, timeoutMs, target }) => action === 'call' && timeoutMs < target.takesMs)
  const verdict = (holds, breaks) => (holds ? 'holds' : breaks && !isDoomed ? 'breaks' : undefined)
  const isPlain = step => isSureToRun(step) && !canBeUndone(step) && !mayStop
  const everywhere = (action: string) => [...plan.steps.values()].filter(step => step.action === action)

  if ('once' in promise) {
    const [step, ...others] = named(promise.once)
    const isRepeated = clients.retries > 0 || lineOf(step).some(each => !isGroup(each) && each.retries > 0)
    const isSafe = each => hasOneId(each, clients) && (each.action !== 'save' || each.unique)
    const isBare = step.action === 'save' ? !step.unique : !step.key
    return verdict(
      others.length === 0 && isSafe(step) && !flatten(step.steps).some(isEffect),
      isBare && isRepeated && !mayStop && !canBeUndone(step) && (!takes || step.isAwaited),
    )
  }
  if ('every' in promise) {
    const wanted = named(promise.has)
    const given = named(promise.every)
    const isKept = step =>
      isPlain(step) &&
      isDurable(step.target) &&
      (step.isAwaited || !(takes || flatten([step]).some(({ at }) => at.declinesEvery))) &&
      lineOf(step).every(({ action, at }) => action !== 'commit' || isDurable(at))
    if (promise.every === 'confirmed')
      return verdict(
        wanted.some(isKept) && !wanted.some(canBeUndone),
        wanted.every(canBeLeftOut) && wanted.length === 1,
      )
    const isBefore = (first, second) => first.isAwaited && positionOf(first, request) < positionOf(second, request)
    return verdict(
      wanted.some(step => isKept(step) && given.every(each => isBefore(step, each))) && !wanted.some(canBeUndone),
      !mayStop && given.some(step => wanted.every(each => isBefore(step, each))),
    )
  }
  if ('keeps' in promise || 'withinStock' in promise) {
    const steps = everywhere('keeps' in promise ? 'add' : 'take')
    const { target } = steps[0]
    const isQueuedSafely = step => step.isAwaited || ('keeps' in promise && !takes)
    const isSafe = step => step.atomic && isPlain(step) && isQueuedSafely(step)
    const hasWorkers = step => lineOf(step).every(({ runner }) => runner.workers > 1)
    return verdict(
      steps.every(isSafe) &&
        isDurable(target) &&
        target.reads === 'latest' &&
        target.replication !== 'semi-synchronous',
      !target.merges &&
        !mayStop &&
        ('withinStock' in promise || !takes) &&
        steps.length === 1 &&
        !steps[0].atomic &&
        hasWorkers(steps[0]),
    )
  }
  const name = promise.seesOwn ?? promise.of ?? 'price'
  const reads = allSteps.filter(step => step.action === 'read' && step.name === name && !step.stopIfDone)
  const writes = [...everywhere('write'), ...everywhere('save')].filter(step => step.name === name && !step.undoes)
  const isLatest = ({ at }) =>
    at.replication === 'majority' && at.reads === 'latest' && writes.every(({ target }) => target === at)
  const outlives = ({ at }) => at.kind === 'cache' && at.ttlMs > 2 * promise.freshMs
  const isDirect = write =>
    !write.parent?.steps.some(({ action }) => action === 'invalidate') && write.parent?.action !== 'commit'
  return verdict(
    (promise.of || promise.seesOwn) &&
      reads.every(isLatest) &&
      writes.every(write => write.isAwaited && isPlain(write)) &&
      !everywhere('save').some(({ stopIfDone }) => stopIfDone),
    name === 'price' &&
      !mayStop &&
      reads.some(outlives) &&
      writes.some(isDirect) &&
      writes.every(write => write.request !== request.name),
  )
}
