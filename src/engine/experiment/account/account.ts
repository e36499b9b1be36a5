// An account is made in stages. `story-selection.ts` chooses the narrator's lines, and `facts.ts` and `causes.ts` add
// facts. Then `selection.ts` omits some, `folding.ts` merges repeats, `request-names.ts` says which request a line is
// about, and `words.ts` writes the sentences.

import { type Baseline, linesAfterSetup } from '#/engine/faults/scene/baseline.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { areShallowEqual, memoizeLast, memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import type { CommandLogEntry } from '#/engine/lab/run/run-state.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { MAX_STORY_ENTRIES, type StoryLine } from '#/engine/lab/story/story.ts'
import { describeSkippedMove } from '#/engine/player/refusals.ts'
import { type ExperimentPlan, logEntryOf, requestsIn, type TimedAct } from '../plan.ts'
import { type AccountFact, eventAt } from './fact.ts'
import { type Entry, fold } from './folding.ts'
import { requestNameOf } from './request-names.ts'
import { selectFacts, selectLines, sliceByIndex } from './selection.ts'
import { type AccountLine, tellEntry } from './words.ts'

/** One of the learner's actions, and what followed it. The story before the first action has no `act`. */
export interface Section {
  readonly act?: TimedAct
  readonly heading?: string
  readonly lines: readonly AccountLine[]
}

interface Passage {
  readonly lines: readonly StoryLine[]
  readonly facts: readonly AccountFact[]
}

/** The narrator keeps its own lines, but makes those of the findings afresh whenever the story changes. */
const isSameLine = (a: StoryLine, b: StoryLine): boolean =>
  a === b ||
  (a.kind === 'finding' &&
    b.kind === 'finding' &&
    a.entry?.name === b.entry?.name &&
    a.text === b.text &&
    a.atUs === b.atUs &&
    a.index === b.index &&
    a.end?.index === b.end?.index)

const isSamePassage = (a: Passage, b: Passage): boolean =>
  a.lines.length === b.lines.length &&
  a.lines.every((line, at) => isSameLine(line, b.lines[at]!)) &&
  areShallowEqual(a.facts, b.facts)

/** Keyed by a section's action, or by the baseline for the opening. A frame usually changes only the last section. */
const toldPassages = new WeakMap<TimedAct | Baseline, Passage & { readonly told: readonly AccountLine[] }>()

/** Under the learner's fault, one that the story makes would read as its consequence. */
const withFaultOfStoryMarked = (entry: Entry, run: RunView): Entry => {
  if (entry.kind !== 'line' || entry.line.kind !== 'action') return entry
  const cause = eventAt(entry.line.index, run)?.cause
  if (cause?.type !== 'act' || !['crash', 'cut', 'pause'].includes(cause.kind)) return entry
  return { ...entry, line: { ...entry.line, text: entry.line.text.replace(/\.?$/, ' (part of the story)$&') } }
}

const tellPassage = (
  owner: TimedAct | Baseline,
  passage: Passage,
  run: RunView,
  baseline: Baseline,
): readonly AccountLine[] => {
  const known = toldPassages.get(owner)
  if (known && isSamePassage(known, passage)) return known.told
  const followsFault = 'kind' in owner && (owner.kind === 'fault' || owner.kind === 'drop')
  const told = fold(passage.lines, passage.facts, run).flatMap(entry =>
    tellEntry(followsFault ? withFaultOfStoryMarked(entry, run) : entry, run, requestNameOf(entry, run, baseline)),
  )
  toldPassages.set(owner, { ...passage, told })
  return told
}

/** A line that tells only the action's request replaces the key's label as the heading, because it names the server. */
const tellsOnlyRequestOf = ({ command, events }: CommandLogEntry, line: StoryLine, { lab }: RunView): boolean => {
  const isOfOnlyEvent = !line.end && events.length === 1 && events[0] === line.index
  return (
    isOfOnlyEvent && (line.kind === 'invocation' || (line.kind === 'machine' && requestsIn(lab, command.do).length > 0))
  )
}

/** Memoised, because the screen caches a line's wrapped rows by identity, and this line is long. */
const remarkOnGap = memoizeLast(
  (actions: string): AccountLine => ({
    kind: 'remark',
    text: `Of the oldest lines, only the findings are kept.${actions}`,
  }),
)

/** "Everything" includes the story's own faults, which the learner may never have noticed. */
const remarksOnParts = memoizeWeakly(({ parts }: TimedAct): readonly AccountLine[] =>
  parts ? [{ kind: 'remark', text: `You ${joinWithAnd(parts)}.` }] : [],
)

/** What has happened up to the moment at which `run` stands, in the order of time. */
export const accountOf = (
  baseline: Baseline,
  { acts }: ExperimentPlan,
  run: RunView,
  allFacts: readonly AccountFact[],
): readonly Section[] => {
  const facts = selectFacts(allFacts, acts, run)
  const story = selectLines(linesAfterSetup(run.story, baseline), allFacts, run.lab)
  const positions = new Map<string | undefined, number>()
  for (let at = story.length - 1; at >= 0; at--) positions.set(story[at]!.commandId, at)
  const logged = acts.flatMap(act => {
    const entry = logEntryOf(act, run)
    return entry ? { act, entry, position: positions.get(entry.id) ?? -1 } : []
  })
  const starts = logged.filter(({ position }) => position >= 0).sort((a, b) => a.position - b.position)
  const toldDetails = new Set<string>()
  const withDetailOnce = (line: AccountLine): AccountLine => {
    if (line.detail && toldDetails.has(line.detail.key)) return line.detail.without
    if (line.detail) toldDetails.add(line.detail.key)
    return line
  }
  const linesOf = (owner: TimedAct | Baseline, fromIndex: number, from: number, to = story.length) => {
    const passage = {
      lines: story.slice(from, to),
      facts: sliceByIndex(facts, fromIndex, story[to]?.index ?? run.eventCount),
    }
    return tellPassage(owner, passage, run, baseline).map(withDetailOnce)
  }
  const opening = linesOf(baseline, 0, 0, starts[0]?.position)
  const sections = starts.map(({ act, entry, position }, place): Section => {
    const [own, next] = [story[position]!, story[position + 1]]
    const isRetold = next !== undefined && tellsOnlyRequestOf(entry, next, run)
    const lines = linesOf(act, own.index, position + (isRetold ? 2 : 1), starts[place + 1]?.position)
    const refusal =
      act.commands.length === 1 && entry.refusal && describeSkippedMove(entry.command.do, entry.refusal, run)
    const { text } = isRetold ? next : own
    return {
      act,
      heading: act.isAdded ? `${text} (added by netsplit)` : text,
      lines: [...(refusal ? [{ kind: 'remark', text: refusal } as const] : remarksOnParts(act)), ...lines],
    }
  })
  if (run.storyEntries.length < MAX_STORY_ENTRIES) return [{ lines: opening }, ...sections]
  const trimmed = logged.filter(({ entry, position }) => entry.state === 'done' && position < 0)
  const actions =
    trimmed.length > 0 ? ` Your actions in that time: ${trimmed.map(({ act }) => act.label).join('; ')}.` : ''
  return [{ lines: [remarkOnGap(actions), ...opening] }, ...sections]
}
