// A diagnosis may name a cause only if the design allows it and the run shows it. Unlike a diagnosis, these conditions
// may look at which fault was injected.
import type { Excerpt } from '#/design/explaining/excerpt.ts'
import type { Mechanism } from '#/design/explaining/mechanisms.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'

export const meetsPrecondition = ({ run, harm, cause, participants }: Excerpt): boolean => {
  const { plan, scenario, statusChanges } = run
  const { trace, promise = {} } = harm
  const { part } = cause
  const { allSteps, clients } = trace.request
  const faults = scenario.faultIds ?? [scenario.day.title]
  const everyStep = [...plan.steps.values()]
  const traces = participants.map(each => each.trace)
  const spans = traces.flatMap(each => each.spans)

  const struck = (...kinds: string[]) => faults.some(fault => kinds.includes(fault.split(':')[0]))
  const isDb = (...kinds: string[]) => part.kind === 'database' && kinds.includes(part.replication)
  const noted = (text: string) => traces.some(({ notes }) => notes.some(note => note.text === text))
  const notedHere = (text: string) => trace.notes.some(note => note.text === text && note.machine.part === part)
  const calledHere = spans.filter(({ to }) => to.part === part)
  const wasOut = statusChanges.some(({ machine }) => machine.part === part)
  const wasTakenOver = run.takeovers.some(({ machine }) => part.machines.indexOf(machine) > 0)
  const isCut = struck('cut', 'isolate')
  const waited = noted(NOTE_TEXTS.noFreeWorker) || noted(NOTE_TEXTS.queueFull) || noted(NOTE_TEXTS.breakerRefuses)
  const isSlow = faults.includes(`slow:${part.name}`)
  const isLimited = part.kind === 'database' && part.capacity !== null
  const wasRepeated = trace.spans.some(({ retry }) => retry > 0) || allSteps.some(({ at }) => at.consumers?.length > 1)
  const isSoldOut = trace.notes.some(({ text, data }) => text === NOTE_TEXTS.seesList && data.left === 0)
  const readsAndWrites = (action: string) => everyStep.some(step => step.action === action && !step.atomic)
  const hasJobWith = (...actions: string[]) => everyStep.some(step => actions.includes(step.action) && !step.isAwaited)
  const readsReplicas = ({ reads, machines }) => reads !== 'latest' && machines.length > 1
  const isCache = part.kind === 'cache'
  const isWrittenAround = everyStep.some(({ action, at }) => action === 'invalidate' && at === part)
  const namesakes = allSteps.filter(({ name, target }) => name === cause.step?.name || target === part)

  const preconditions: { [mechanism in Mechanism]: () => boolean } = {
    'message-lost': () => struck('lossy'),
    'machine-down': () => wasOut,
    errors: () => faults.includes(`error:${part.name}`),
    'long-timeout': () => waited && (wasOut || isCut),
    'breaker-open': () => everyStep.some(({ breaker, at }) => breaker && at === part) && waited,
    'failed-health-checks': () =>
      [...plan.parts.values()].some(({ to, checkMs }) => to === part.name && checkMs > 0) &&
      (struck('cut', 'isolate', 'lossy', 'slow', 'freeze', 'crash', 'outage') || plan.places.length > 1),
    'no-primary': () =>
      isDb('asynchronous', 'semi-synchronous', 'synchronous', 'majority') && (wasOut || isCut || isSlow || isLimited),
    'no-majority': () => isDb('majority', 'leaderless') && wasOut && (part.machines.length === 2 || struck('outage')),
    'replica-missing': () => isDb('synchronous', 'semi-synchronous') && wasOut,
    'slow-replica': () => isDb('synchronous', 'semi-synchronous') && struck('lag'),
    overloaded: () => (part.kind === 'app' ? waited : isLimited),
    'growing-queue': () => scenario.day.title === 'calm' && (part.kind === 'app' || isLimited),
    stampede: () => isLimited && [...plan.parts.values()].some(({ of, coalesce }) => of === part.name && !coalesce),
    'slow-reads': () => isLimited && waited,
    shed: () => part.shedAbove > 0,
    'slow-provider': () => part.kind === 'provider',
    'workers-blocked': () => waited,
    'outage-spreads': () => waited && (wasOut || isCut || struck('error')),
    'slow-optional': () => everyStep.some(({ optional, otherwise }) => optional || otherwise.length > 0),
    'replica-cut-off': () => isDb('synchronous', 'semi-synchronous') && isCut,
    partitioned: () => isCut,
    'too-far': () => plan.design.distances !== undefined,
    slowed: () => isSlow,
    'no-answer': () => !cause.span?.loss && !statusChanges.some(({ machine }) => machine === cause.span?.to),
    'broken-server': () => isCut && clients.machines[0].place === undefined,
    'retry-storm': () =>
      (part.kind === 'app' || isLimited) &&
      [...run.traces.values()].some(each => each.spans.some(({ retry }) => retry > 0)),
    'poison-job': () => scenario.day.faults?.some(fault => 'poison' in fault),
    'dead-letter': () => part.maxDeliveries > 0 && noted(NOTE_TEXTS.deadLetter),
    'stuck-job': () => part.kind === 'queue' && (run.ending === 'stalled' || part.maxDeliveries !== null),
    'retry-without-key': () =>
      wasRepeated &&
      ((!clients.keys && clients.retries > 0) || allSteps.some(({ action, key }) => action === 'invoke' && !key)),
    'call-without-key': () =>
      wasRepeated &&
      allSteps.some(({ action, key, target }) => ['call', 'invoke'].includes(action) && !key && target === part),
    'early-redelivery': () => part.kind === 'queue' && notedHere(NOTE_TEXTS.noAck),
    'fallback-repeats': () => noted(NOTE_TEXTS.fallsBack),
    'repeated-step': () => namesakes.some(step => allSteps.some(other => other !== step && other.name === step.name)),
    'gap-between-steps': () =>
      spans.some(({ answer, timedOut }) => timedOut || answer?.result.outcome !== 'ok') ||
      statusChanges.length > 0 ||
      waited,
    'skipped-step': () => noted(NOTE_TEXTS.goesWithout) || noted(NOTE_TEXTS.fallsBack) || cause.step?.isFallback,
    'skipped-check': () =>
      wasRepeated && (noted(NOTE_TEXTS.goesWithout) || noted(NOTE_TEXTS.fallsBack) || cause.step.isFallback),
    'unknown-outcome': () => calledHere.some(({ timedOut, answer }) => timedOut && answer?.result.outcome === 'ok'),
    'dual-write': () => part.kind === 'queue' && noted(NOTE_TEXTS.applied),
    'job-before-commit': () =>
      allSteps.some(({ record, isAwaited, target }) => record && !isAwaited && target === part) ||
      everyStep.some(({ action, parent, at }) => action === 'commit' && at === part && parent.steps.length > 1),
    'undo-lost': () =>
      'every' in promise &&
      promise.every !== 'confirmed' &&
      allSteps.some(({ undo, target }) => undo && target === part),
    'undone-too-soon': () => calledHere.some(({ step }) => step?.undoes),
    'partial-undo': () =>
      calledHere.some(({ step }) => step?.undoes) && promise.every !== 'confirmed' && 'has' in promise,
    'marked-too-early': () => noted(NOTE_TEXTS.stopsEarly),
    'check-then-record': () =>
      wasRepeated && allSteps.some(({ action, stopIfDone }) => action === 'read' && stopIfDone),
    'no-unique-constraint': () =>
      wasRepeated && allSteps.some(({ action, unique, target }) => action === 'save' && !unique && target === part),
    'refused-halfway': () => (part.kind === 'provider' ? notedHere(NOTE_TEXTS.declines) : isSoldOut),
    'write-missing': () => part.kind === 'database' && notedHere(NOTE_TEXTS.applied) && (wasOut || isCut),
    'only-copy': () =>
      statusChanges.some(({ machine, hasLostDisk }) => hasLostDisk && machine.part === part) &&
      !isDb('synchronous', 'semi-synchronous', 'majority'),
    'lost-in-failover': () => isDb('asynchronous', 'semi-synchronous') && wasTakenOver && wasOut,
    'split-brain': () => isDb('asynchronous', 'semi-synchronous') && wasTakenOver,
    'stale-cache': () => isCache && calledHere.length > 0,
    'missed-invalidation': () => isCache && isWrittenAround,
    'stale-set': () => isCache && isWrittenAround && !part.leases,
    'shared-old-read': () => isCache && part.coalesce,
    'stale-refill': () => isCache && readsReplicas(plan.parts.get(part.of)),
    'replica-lag': () => part.kind === 'database' && (readsReplicas(part) || isDb('multi-primary')),
    'late-write': () => part.kind === 'database' && traces.length > 1,
    'write-in-queue': () => hasJobWith('write', 'save'),
    'stale-copy': () =>
      part.kind === 'database' &&
      (part.machines.length > 1 ||
        wasOut ||
        !everyStep.some(
          ({ action, target, name }) => action !== 'read' && target === part && name === cause.span.step.name,
        )),
    'lost-update': () => 'keeps' in promise && readsAndWrites('add') && traces.length === 2,
    'last-write-wins': () => isDb('leaderless', 'multi-primary') && !part.merges && traces.length === 2,
    'never-copied': () => isDb('split'),
    'check-then-act': () => 'withinStock' in promise && readsAndWrites('take') && traces.length === 2,
    'independent-copies': () => isDb('multi-primary') && traces.length === 2,
    'quorum-race': () => isDb('leaderless') && traces.length === 2,
    'confirmed-too-early': () => hasJobWith('take'),
    'answered-too-early': () => part.kind === 'queue' && cause.step?.isAwaited === false,
    'retries-multiply': () => calledHere.length > promise.atMost,
  }
  return Boolean(preconditions[cause.mechanism]())
}
