import type { Blockage, Cause } from '#/engine/faults/reasons/causes.ts'
import {
  nameOf,
  type Sentences,
  tellAbsences,
  tellFacts,
  tellHoldup,
  tellShortfall,
  tellWorkers,
  whoWas,
} from '#/engine/faults/reasons/tell-facts.ts'
import { type Flight, isAnswer } from '#/engine/faults/reasons/traffic.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import type { WorkerNeed } from '#/engine/kernel/need.ts'
import type { Lab } from '#/engine/lab/definition/lab.ts'
import { deadOrGone, isCrowd, leaderIn, nameOfEnd, namesOf, possessiveOf } from '#/engine/lab/naming/names.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { withinSentence } from '#/engine/lab/run/tell-command.ts'
import { capitalise, formatSentence, toPlaceholderValues, withCount } from '#/engine/lab/story/sentence.ts'
import { nameOfMessage } from '../drops.ts'
import { tellEffect } from './effects/tell-effect.ts'
import type { Entry, SharedCause } from './folding.ts'
import type { RequestName } from './request-names.ts'

export interface AccountLine {
  readonly kind: 'event' | 'finding' | 'good news' | 'remark'
  readonly text: string
  /** Set for the narrator's lines. */
  readonly atUs?: number
  /** Set for a reason with a detail that need not be told twice. `without` is the line for any later time. */
  readonly detail?: { readonly key: string; readonly without: AccountLine }
}

/** Such as `the links from the shop to the bank and the stock were`. */
const whichLinksWere = (causes: SharedCause['causes'], lab: Lab): string => {
  const messages = causes.flatMap(one => ('message' in one ? one.message : []))
  const endsOf = ({ from, to }: Flight): string => `${[from, to].map(end => (isCrowd(end, lab) ? '' : end)).sort()}`
  const links = [...groupBy(messages, endsOf).values()].map(([first]) => first)
  const ways = [...groupBy(links, ({ from }) => (isCrowd(from, lab) ? '' : `from ${nameOf(from, lab)} `))].map(
    ([from, alike]) => `${from}to ${joinWithAnd(alike.map(({ to }) => nameOf(to, lab)))}`,
  )
  const hub = links.find(({ to }) => links.every(link => link.from === to || link.to === to))?.to
  if (hub && links.some(({ from }) => from === hub)) return `the links to and from ${nameOf(hub, lab)} were`
  return links.length > 1 ? `the links ${joinWithAnd(ways)} were` : `the link ${ways[0]} was`
}

const tellOutage = (cause: Blockage, causes: SharedCause['causes'], lab: Lab): Sentences => {
  const { from, to } = cause.message
  const nodes = [
    ...new Set(causes.flatMap(one => ('nodes' in one ? one.nodes : one.kind === 'crashed' ? one.message.to : []))),
  ].sort()
  const [subject, state] =
    cause.kind === 'dead' ? [whoWas(nodes, lab), deadOrGone(nodes, lab)] : [whichLinksWere(causes, lab), 'cut']
  return [
    causes.every(one => 'isOver' in one && one.isOver)
      ? `${subject} still ${state} at the time`
      : `${subject} ${state}`,
    cause.isOnlyServer ? `${nameOf(from, lab)} is set up to ask only ${nameOf(to, lab)}` : undefined,
  ]
}

const tellShortage = (
  cause: Extract<Cause, { readonly absences: unknown }>,
  causes: SharedCause['causes'],
  lab: Lab,
): Sentences => {
  const shared = cause.absences.filter(({ node }) =>
    causes.every(one => 'absences' in one && one.absences.some(other => other.node === node)),
  )
  const absences = shared.length > 0 ? shared : cause.absences
  const waiters = namesOf(
    lab,
    causes.map(one => (one.kind === 'no majority' || one.kind === 'no leader' ? one.node : one.message.to)),
  )
  const gist = tellAbsences(absences, joinWithAnd(waiters), lab)
  if (lab.definition.handsOn?.hidesQuorum) return [gist]
  if (cause.kind === 'no majority') return [gist, `${leaderIn(lab, 'a')} needs a majority`]
  const { message, had } = cause
  const isAlike = causes.every(one => one.kind === 'too few' && one.message.to === message.to && one.had === had)
  const isSubject = absences.every(({ state }) => state === 'cut off' || state === 'unheard')
  return [gist, isAlike ? `${isSubject ? 'it' : nameOf(message.to, lab)} ${tellShortfall(cause)}` : undefined]
}

const tellBusyWorkers = (node: NodeId, need: WorkerNeed, causes: SharedCause['causes'], lab: Lab): string => {
  const isAlways = (name: 'awaited' | 'mostlyAwaited'): boolean =>
    causes.every(one => one.kind === 'full' && one.need.kind === 'worker' && one.need[name] === need[name])
  if (need.awaited && isAlways('awaited')) return tellWorkers(node, need, lab)
  const most = need.mostlyAwaited && isAlways('mostlyAwaited') && nameOf(need.mostlyAwaited, lab)
  return tellWorkers(node, { ...need, awaited: undefined }, lab) + (most ? `, most of them waiting for ${most}` : '')
}

/** Returns the gist, and perhaps a detail that an account tells only once. */
const tellReason = ({ causes, isOfCrowd }: SharedCause, run: RunView): Sentences => {
  const { lab } = run
  const [cause] = causes
  switch (cause.kind) {
    case 'dead':
    case 'cut':
      return tellOutage(cause, causes, lab)
    case 'too few':
    case 'no majority':
      return tellShortage(cause, causes, lab)
    case 'full':
      return cause.need.kind === 'room'
        ? [`${possessiveOf(nameOf(cause.message.to, lab))} queue was full`]
        : [
            tellBusyWorkers(cause.message.to, cause.need, causes, lab),
            `${isOfCrowd ? 'requests' : 'the request'} queued for too long`,
          ]
    case 'crashed':
      return [`${nameOf(cause.message.to, lab)} crashed before it answered`]
    case 'no leader':
      return [`${nameOf(cause.node, lab)} could reach ${leaderIn(lab, 'no')}`]
    case 'meanwhile': {
      const { from, to, loss } = cause.message
      return [
        `meanwhile, ${nameOf(from, lab)} could not reach ${nameOf(to, lab)}${loss!.reason === 'cut' ? '' : `, which was ${deadOrGone([to], lab)}`}`,
        cause.liars.length > 0 ? `besides, ${whoWas(cause.liars, lab)} lying` : undefined,
      ]
    }
    case 'bad start': {
      const [from, to] = [cause.message.from, cause.message.to].map(node => nameOf(node, lab))
      return [`${from} asked ${to} when it started, got no answer, and had not asked since`]
    }
    case 'kept waiting':
      return [`${nameOf(cause.message.to, lab)} got the request, but did not answer in time`]
    case 'late':
      return isOfCrowd
        ? [`${nameOf(cause.message.to, lab)} did not answer in time`, tellHoldup(cause.holdup, lab)]
        : [
            tellFacts(cause, lab)
              .filter(Boolean)
              .map(text => capitalise(text!))
              .join('. '),
          ]
    case 'lost': {
      const { message, times, isRetry, lateRetry, quitter } = cause
      const isSingleDrop = message.loss!.reason === 'dropped' && times === 1 && !isRetry && !lateRetry
      if (!isSingleDrop) return tellFacts(isOfCrowd ? { ...cause, times: 1, quitter: undefined } : cause, lab)
      const gaveUp = quitter && !isOfCrowd ? `, and ${nameOf(quitter, lab)} did not retry` : ''
      return [`${nameOfMessage(message, run)} was lost${gaveUp}`]
    }
    default:
      return tellFacts(cause, lab)
  }
}

/** Says which request a sentence is about. */
const withRequest = (sentence: string, name: RequestName | undefined, lab: Lab): string => {
  if (!name) return sentence
  const { client, noun, namesClient } = name
  return namesClient
    ? `${capitalise(noun)}: ${withinSentence(sentence)}`
    : sentence.replace(/\.?$/, stop => ` (for ${possessiveOf(nameOf(client, lab))} ${noun})${stop}`)
}

const tellFact = (
  entry: Exclude<Entry, { readonly kind: 'line' | 'effect' }>,
  run: RunView,
  name?: RequestName,
): string => {
  const { lab } = run
  const request = name?.noun ?? 'request'
  const named = (sentence: string): string => withRequest(sentence, name, lab)
  switch (entry.kind) {
    case 'copies under way':
      return formatSentence('Its {copy|copies} to {receivers} {is|are} already on the way', {
        receivers: namesOf(lab, entry.receivers),
      })
    case 'only copy':
      return named(`no other replica has ${possessiveOf(nameOf(entry.client, lab))} confirmed write`)
    case 'forwarded':
      return `${nameOf(entry.message.from, lab)} passes ${possessiveOf(nameOf(entry.client, lab))} ${request} on to ${nameOf(entry.message.to, lab)}`
    case 'carried out late':
      return `${possessiveOf(nameOf(entry.client, lab))} ${request} had timed out, but is carried out anyway`
    case 'outranked':
      return named(`${possessiveOf(nameOf(entry.client, lab))} write loses to a value that counts as newer`)
    case 'merged':
      return named(
        `${nameOf(entry.node, lab)} applies only what ${nameOf(entry.client, lab)} has changed, and now has ${joinWithAnd(toPlaceholderValues(entry.value))}`,
      )
    case 'forgot':
      return `${nameOf(entry.node, lab)} has forgotten its decision, and does not decide again`
    case 'answered':
      return `the request from ${nameOf(entry.client, lab)} is answered`
    case 'dropped':
    case 'lost':
      return named(`${nameOfMessage(entry.message, run)} is lost`)
    case 'past the cut':
      return `${nameOfMessage(entry.message, run)} is already past the cut`
    case 'answer under way':
      return `${nameOfMessage(entry.message, run)} is already on the way`
    case 'in time':
      return `${nameOfMessage(entry.message, run)} is still on its way, so it is not lost`
    case 'caught up':
      return `${nameOf(entry.message.to, lab)} gets a missed write from ${nameOf(entry.message.from, lab)}`
    case 'resent':
      return isAnswer(entry.message) || entry.next.to !== entry.message.to
        ? `${nameOf(entry.next.from, lab)} tries again`
        : `${nameOfMessage(entry.message, run)} is sent again`
    case 'undone':
      return `the story's own repair ${entry.nodes.length === 0 ? 'heals what you cut' : `restarts ${nameOfEnd(lab, entry.nodes)}`}`
    case 'late report':
      return `${entry.isCertain ? 'the loss came earlier, but' : 'a loss'} is reported only once nothing is broken.`
    case 'recovered':
      return 'new requests succeed again'
    case 'elections': {
      const { candidates, count } = entry
      return `${joinWithAnd(candidates)} ${candidates.length > 1 ? 'ask' : 'asks'} for votes ${count} times${candidates.length > 1 ? ' in all' : ''}`
    }
    case 'lead regained':
      if (entry.takeovers > 1) return `the lead changes hands, and returns to ${entry.leader}`
      return entry.by
        ? `${nameOf(entry.by, lab)} forces an election, which ${entry.leader} wins again`
        : `${entry.leader} loses the lead, and wins it back`
    case 'and so on':
      return 'and so on'
  }
}

const KINDS: { readonly [Kind in Entry['kind']]?: AccountLine['kind'] } = {
  'late report': 'remark',
  recovered: 'good news',
}

const remarkOf = (...sentences: readonly (string | undefined)[]): AccountLine => ({
  kind: 'remark',
  text: sentences.flatMap(text => (text ? `${capitalise(text)}.` : [])).join(' '),
})

const SHARES: { readonly [Share in SharedCause['share']]: string } = {
  all: '',
  most: 'in most cases, ',
  some: 'in some cases, ',
  one: 'in one case, ',
  other: 'in the other case, ',
  others: 'in the others, ',
}

const remarkOn = (reason: SharedCause, run: RunView): AccountLine => {
  const [first, detail] = tellReason(reason, run)
  const gist = `${SHARES[reason.share]}${first}`
  if (!detail) return remarkOf(gist)
  return { ...remarkOf(gist, detail), detail: { key: `${reason.isOfCrowd} ${detail}`, without: remarkOf(gist) } }
}

const linesOfEffect = (
  { effect, times = 1, standsAlone }: Extract<Entry, { readonly kind: 'effect' }>,
  run: RunView,
): readonly AccountLine[] => {
  if (effect.kind === 'failure') return []
  if (effect.kind !== 'waiting') {
    const sentences = tellEffect(effect, run, times)
    return [standsAlone ? { kind: 'event', text: capitalise(sentences[0]) } : remarkOf(...sentences)]
  }
  const { ops, cause } = effect
  const isOfCrowd = isCrowd(ops[0].client, run.lab)
  const requests = ops.length > 1 ? `${ops.length} requests are` : 'a request is'
  const text = `${isOfCrowd ? requests : whoWas([ops[0].client], run.lab, ['is', 'are'])} left waiting`
  return [
    { kind: 'event', text: capitalise(text) },
    ...(cause ? [remarkOn({ causes: [cause], isOfCrowd, share: 'all' }, run)] : []),
  ]
}

export const tellEntry = (entry: Entry, run: RunView, name: RequestName | undefined): readonly AccountLine[] => {
  if (entry.kind === 'effect') return linesOfEffect(entry, run)
  if (entry.kind !== 'line')
    return [
      { kind: KINDS[entry.kind] ?? 'event', text: withCount(capitalise(tellFact(entry, run, name)), entry.times ?? 1) },
    ]
  const { line, reasons = [] } = entry
  const kind = line.kind !== 'finding' ? 'event' : line.good ? 'good news' : 'finding'
  return [
    { kind, text: withRequest(line.text, name, run.lab), atUs: line.atUs },
    ...reasons.map(reason => remarkOn(reason, run)),
  ]
}
