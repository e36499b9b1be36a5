import { declaredNounOf, nameOfMessage } from '#/engine/experiment/drops.ts'
import {
  nameOf,
  nounOfPurpose,
  requestOf,
  type Sentences,
  tellFacts,
  whoWas,
} from '#/engine/faults/reasons/tell-facts.ts'
import { callOf, type Flight, isAnswer } from '#/engine/faults/reasons/traffic.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import type { Operation } from '#/engine/kernel/operation.ts'
import { withArticle } from '#/engine/kernel/plural.ts'
import { formatAxisDurationUs as formatUs } from '#/engine/kernel/time.ts'
import type { Lab } from '#/engine/lab/definition/lab.ts'
import { deadOrGone } from '#/engine/lab/naming/names.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import type { Breakage, FailureKind, FaultEffect, OwnObstacle, Survival } from './effect.ts'

const nameOfRequest = ({ id, client }: Operation, lab: Lab, noun?: string): string =>
  requestOf({ op: id, from: client }, lab, noun)

const without = (breakage: Breakage, lab: Lab): string =>
  breakage.kind === 'kill'
    ? `if you leave ${nameOf(breakage.node, lab)} alone`
    : `without ${breakage.kind === 'several' ? 'the faults that you have added' : `your ${breakage.kind}`}`

const hadItNotBeenFor = (breakage: Breakage, lab: Lab): string =>
  breakage.kind === 'kill' ? `if you had not killed ${nameOf(breakage.node, lab)}` : without(breakage, lab)

const tellInnocence = (breakage: Breakage, lab: Lab): string => {
  if (breakage.kind === 'kill') return `killing ${nameOf(breakage.node, lab)} has no part in that`
  return breakage.kind === 'several' ? 'your faults have no part in that' : `your ${breakage.kind} has no part in that`
}

const since = (breakage: Breakage, lab: Lab): string =>
  breakage.kind === 'kill'
    ? `since you killed ${nameOf(breakage.node, lab)}`
    : `since your ${breakage.kind === 'several' ? 'first fault' : breakage.kind}`

const tellObstacle = (obstacle: OwnObstacle, run: RunView): string => {
  const { lab } = run
  if (obstacle.kind === 'dead') return `${whoWas([obstacle.node], lab)} ${deadOrGone([obstacle.node], lab)}`
  return `${obstacle.kind === 'cut' ? 'your cut stopped' : 'you dropped'} ${nameOfMessage(obstacle.message, run)}`
}

const nounOf = (message: Flight, run: RunView): string =>
  declaredNounOf(message, run) ?? nounOfPurpose(message, run.lab)

const tellSurvival = (how: Survival, op: Operation | undefined, run: RunView): string => {
  const { lab } = run
  const name = (node: NodeId): string => nameOf(node, lab)
  const request = op ? nameOfRequest(op, lab) : 'the request'
  switch (how.kind) {
    case 'enough':
      return tellFacts(how, lab)[0]
    case 'retried': {
      const [caller, callee] = callOf(how.lost)
      const again = how.next.to === callee ? 'again, and that try got through' : `${name(how.next.to)} instead`
      return `when no answer came from ${name(callee)}, ${name(caller)} tried ${again}`
    }
    case 'superseded':
      return `a later ${nounOf(how.next, run)} from ${name(how.next.from)} reached ${name(how.next.to)} in time`
    case 'elected':
      return `${name(how.node)} had a majority without the vote of ${name(how.spare)}`
    case 'rerouted': {
      const { from, to } = how.next
      return how.isSuspected
        ? `${name(from)} had taken ${name(how.avoided)} for dead, so it sent ${request} to ${name(to)}`
        : `${name(from)} asked ${name(to)} instead of ${name(how.avoided)}`
    }
    case 'gave up':
      return `${name(how.node)} gave up waiting for ${name(how.spare)}, and answered ${request} anyway`
    case 'not awaited':
      return `${name(how.node)} answered ${request} without waiting for ${name(how.spare)}`
    case 'cached':
      return `${name(how.node)} still had a copy, so it could answer without asking ${name(how.spare)}`
    case 'own copy':
      return `${name(how.node)} answered ${request} from its own copy, without asking ${name(how.spare)}`
  }
}

/** Why somebody asks again for what has been done already. */
const tellDoubt = (how: Survival, lab: Lab): string | undefined =>
  how.kind === 'retried' && isAnswer(how.lost) && how.next.to === how.lost.from
    ? `${nameOf(how.lost.from, lab)} had received the earlier try too, and only the answer was lost`
    : undefined

const ELECTION_RESULTS = {
  takeover: ', and won it',
  'later takeover': '. It won a later one',
  'no majority': ', but it cannot reach a majority',
  open: '',
}

const tellSilence = (effect: Extract<FaultEffect, { kind: 'silence' }>, lab: Lab): Sentences => {
  const { lengthUs, reaction, result, isPeerDown, obstacle } = effect
  const [node, peer] = [nameOf(effect.node, lab), nameOf(effect.peer, lab)]
  const reactions = {
    election: `, so it started an election${ELECTION_RESULTS[result]}`,
    suspicion: `, so it took ${peer} for dead`,
    other: '',
  }
  return [
    `${node} had heard nothing from ${peer} for ${formatUs(lengthUs)}${reactions[reaction]}`,
    obstacle.kind === 'dead' || isPeerDown
      ? undefined
      : `to ${node}, ${obstacle.kind === 'cut' ? 'a cut link' : 'a lost message'} looks just like a crash`,
  ]
}

const tellLack = (
  { node, write, hasHeardOfIt, obstacle }: Extract<FaultEffect, { kind: 'lacks' }>,
  run: RunView,
): string => {
  const { lab, spec } = run
  const isReplica = spec.nodes.some(({ id, peers }) => id === node && peers.some(peer => peer !== node))
  const what = nameOfRequest(write, lab, isReplica ? 'write' : 'request')
  const lack = hasHeardOfIt
    ? `${nameOf(node, lab)} has not applied ${what}`
    : `${what} has not reached ${nameOf(node, lab)}`
  return `${lack}, because ${tellObstacle(obstacle, run)}`
}

const tellUnneeded = ({ ops, breakage }: Extract<FaultEffect, { kind: 'unneeded' }>, lab: Lab): string => {
  const [op, second] = ops
  const what = {
    kill: `go through ${'node' in breakage && nameOf(breakage.node, lab)}`,
    cut: 'cross the cut',
    drop: 'depend on that message',
    several: 'go through anything that you have broken',
  }[breakage.kind]
  return second ? `none of these requests had to ${what}` : `${nameOfRequest(op!, lab)} did not have to ${what}`
}

const tellMissedStep = (
  { step, obstacle, breakage }: Extract<FaultEffect, { kind: 'missed step' }>,
  run: RunView,
): Sentences => {
  const otherwise = breakage.kind === 'several' ? `${without(breakage, run.lab)},` : 'otherwise'
  const quote = step.text.replace(/\.$/, '').replaceAll('"', "'")
  return [tellObstacle(obstacle, run), `${otherwise} the story would say: "${quote}"`]
}

const USUAL_FAILURES: { readonly [Name in FailureKind]: string } = {
  refused: 'would simply have been refused',
  'an error': 'would have ended in an error instead',
  'no answer': 'would have had no answer at all',
}

const tellAnyway = (
  { breakage, isTouched, usualFailure }: Extract<FaultEffect, { kind: 'anyway' }>,
  lab: Lab,
  times: number,
): string => {
  if (times === 0) return `that happens even ${without(breakage, lab)}`
  const [requests, fail] = times > 1 ? ['these requests', 'fail'] : ['this request', 'fails']
  if (usualFailure) return `${hadItNotBeenFor(breakage, lab)}, ${requests} ${USUAL_FAILURES[usualFailure]}`
  return isTouched
    ? `but ${requests} ${fail} even ${without(breakage, lab)}`
    : `${tellInnocence(breakage, lab)}: ${requests} ${fail} anyway`
}

/** `times` counts the requests in the line that the effect is about. */
export const tellEffect = (
  effect: Exclude<FaultEffect, { kind: 'waiting' | 'failure' }>,
  run: RunView,
  times: number,
): Sentences => {
  const { lab } = run
  switch (effect.kind) {
    case 'anyway':
      return [tellAnyway(effect, lab, times)]
    case 'tally': {
      const { count, anyway, breakage } = effect
      return count === anyway
        ? [`just as many requests fail ${without(breakage, lab)}`]
        : [
            `that makes ${count} failed ${count === 1 ? 'request' : 'requests'} ${since(breakage, lab)}`,
            `otherwise there would have been ${anyway}`,
          ]
    }
    case 'lacks':
      return [tellLack(effect, run)]
    case 'made up': {
      const { message } = effect
      const how = `${nameOf(message.from, lab)} sends ${withArticle(nounOf(message, run))}`
      return [`${nameOf(message.to, lab)} gets it after all, when ${how}`]
    }
    case 'uninformed': {
      const { message, obstacle } = effect
      const what = obstacle.kind === 'dead' ? `hearing from ${nameOf(message.from, lab)}` : 'it'
      return [`${tellObstacle(obstacle, run)}, so ${nameOf(message.to, lab)} had to decide without ${what}`]
    }
    case 'missed step':
      return tellMissedStep(effect, run)
    case 'silence':
      return tellSilence(effect, lab)
    case 'hearsay':
      return [
        `${tellObstacle({ kind: 'dead', node: effect.node }, run)}, but ${nameOfMessage(effect.message, run)} still refreshed its entry`,
      ]
    case 'unaware':
      return [
        `${nameOf(effect.node, lab)} carries on as before, because it cannot hear ${nameOf(effect.successor, lab)}`,
      ]
    case 'delayed':
      return [
        `${tellObstacle(effect.obstacle, run)}, which delayed ${nameOfRequest(effect.op, lab)}`,
        `otherwise it would have been answered before ${nameOf(effect.node, lab)} froze`,
      ]
    case 'restless':
      return [`even ${without(effect.breakage, lab)}, the story has ${effect.count} elections in this time`]
    case 'cut anyway': {
      const [from, to] = [effect.message.from, effect.message.to].map(node => nameOf(node, lab))
      return [`your cut made no difference here, because the story cuts the link from ${from} to ${to} too`]
    }
    case 'twice':
      return tellFacts(effect.facts, lab)
    case 'survived':
      return [tellSurvival(effect.how, effect.op, run), tellDoubt(effect.how, lab)]
    case 'unneeded':
      return [tellUnneeded(effect, lab)]
  }
}
