// The steps and the parts of an open brief's design, as it is now.

import type { Brief } from '#/design/briefs/brief-schema.ts'
import { type BoardSubject, stepIdOf } from '#/design/briefs/open/subject.ts'
import { describePart } from '#/design/explaining/describe-design.ts'
import type { Part } from '#/design/reading/parts.ts'
import type { DesignPlan } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import type { Design } from '#/design/reading/schema.ts'
import { type Step, sendsKey, stopsIfDone } from '#/design/reading/steps.ts'
import { innerStepsOf, usesOutbox, type WrittenStep, writtenStepsOf } from '#/design/reading/written-steps.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { capitalise } from '#/engine/lab/story/sentence.ts'
import { alignLeftAndRight, type Line, line } from '#/tui/terminal/line.ts'
import type { Size } from '#/tui/terminal/size.ts'
import type { Theme } from '#/tui/terminal/theme.ts'
import { windowOfList } from '#/tui/widgets/prose/list-window.ts'
import type { DesignState } from '../design-state.ts'
import { boardDesignOf } from './board-parts.ts'

export type ListedSubject = { readonly subject: BoardSubject; readonly depth: number } & (
  | { readonly step: Step; readonly settings: Step }
  | { readonly part: Part }
)

/** A note stands above the steps of a job. */
type Entry = ListedSubject | { readonly heading: string } | { readonly note: string; readonly depth: number }

const NAME_COLUMNS = 15

/** `settings` is the step that makes the calls: the commit for a member of a transaction, and a cached write's own. */
const stepsAt = ({ steps }: DesignPlan, { path }: WrittenStep): { readonly step: Step; readonly settings: Step } => {
  const found = [...steps.values()].filter(step => step.undoes === null && step.path.join() === path.join())
  const step = found.find(({ action }) => action !== 'sequence') as Step
  const { parent } = step
  if (parent?.action === 'commit') return { step, settings: { ...parent, optional: parent.parent?.optional ?? false } }
  return { step, settings: { ...step, optional: found.some(({ optional }) => optional) } }
}

const listEntries = (design: Design, subjects: readonly BoardSubject[]): readonly Entry[] => {
  const plan = planOf(design)
  const subjectOf = (sort: BoardSubject['sort'], id: string) =>
    subjects.find(each => each.sort === sort && each.id === id)
  const entriesAt = (written: WrittenStep, depth: number): readonly Entry[] => {
    const subject = subjectOf('step', stepIdOf(written))
    const own = subject ? [{ subject, depth, ...stepsAt(plan, written) }] : []
    const inner = depth + own.length
    const queue = written.kind === 'action' ? plan.parts.get(written.at) : undefined
    if (queue?.kind !== 'queue') return [...own, ...innerStepsOf(written).flatMap(each => entriesAt(each, inner))]
    const way = usesOutbox(written) ? ' (outbox)' : ''
    const jobs = queue.consumers.flatMap(consumer => [
      { note: `${subject ? `job of ${consumer}` : 'later, as a job'}${way}`, depth: inner },
      ...innerStepsOf(written, consumer).flatMap(each => entriesAt(each, inner + 1)),
    ])
    return [...own, ...jobs]
  }
  return [
    ...Object.entries(design.requests).flatMap(([name, { steps }]) => [
      { heading: `Steps of each ${name}` },
      ...writtenStepsOf(steps, ['requests', name, 'steps']).flatMap(step => entriesAt(step, 0)),
    ]),
    { heading: 'Parts' },
    ...[...plan.parts.values()].flatMap(part => {
      const subject = subjectOf('part', part.name)
      return subject ? { subject, depth: 0, part } : []
    }),
  ]
}

const entriesOf = memoizeWeakly(({ subjects = [] }: Brief) =>
  memoizeWeakly((design: Design) => listEntries(design, subjects)),
)

const entriesIn = (state: DesignState): readonly Entry[] => entriesOf(state.challenge.brief)(boardDesignOf(state))

const findSubject = (entries: readonly Entry[], id: string): ListedSubject | undefined =>
  entries.find((entry): entry is ListedSubject => 'subject' in entry && entry.subject.id === id)

export const listedSubjectsOf = (state: DesignState): readonly BoardSubject[] =>
  entriesIn(state).flatMap(entry => ('subject' in entry ? entry.subject : []))

export const focusedEntryOf = (state: DesignState): ListedSubject =>
  findSubject(entriesIn(state), state.focus.subject) as ListedSubject

const retriesOf = ({ retries }: { readonly retries: number }): readonly string[] =>
  retries > 0 ? [formatCount(retries, 'retry', 'retries')] : []

const wordsFor = (flags: { readonly [word: string]: unknown }): readonly string[] =>
  Object.keys(flags).filter(word => flags[word])

/** Its settings, each in a word or two. */
export const tagsOf = (entry: ListedSubject): readonly string[] => {
  if ('step' in entry) {
    const { timeoutMs, breaker, optional, undo } = entry.settings
    const key = sendsKey(entry.settings)
    const cache = entry.step.at.kind === 'cache'
    return [
      formatDuration(timeoutMs),
      ...retriesOf(entry.settings),
      ...wordsFor({ key, breaker, optional, cache, undo, 'stops a repeat': stopsIfDone(entry.step) }),
    ]
  }
  const { part } = entry
  const { length } = part.machines
  if (part.kind === 'clients')
    return [formatDuration(part.timeoutMs), ...retriesOf(part), ...wordsFor({ key: part.keys })]
  if (part.kind === 'queue') return [`redelivery ${formatDuration(part.redeliverMs)}`]
  const capacity = part.kind === 'app' ? formatCount(part.workers, 'worker') : describePart(part)
  return [length > 1 ? `${length} × ${capacity}` : capacity]
}

/** What the learner has changed is the last to go. */
const fitTags = (brief: Brief, entry: ListedSubject, columns: number, { glyph }: Theme): string => {
  const original = findSubject(entriesOf(brief)(brief.design), entry.subject.id)
  const tags = tagsOf(entry)
  const changed = tags.filter(tag => !original || !tagsOf(original).includes(tag))
  const kept = changed.length > 0 ? changed : tags
  const versions = [tags.join(', '), ...kept.map((_, index) => `${glyph.ellipsis} ${kept.slice(index).join(', ')}`)]
  return versions.find(({ length }) => length <= columns) ?? tags.at(-1) ?? ''
}

const readEntry = (entry: Entry, focused: string): Line => {
  if ('heading' in entry) return line(`${entry.heading}:`)
  if ('note' in entry) return line(`${capitalise(entry.note)}:`)
  const where = 'step' in entry ? `, from ${entry.step.runner.name} to ${entry.step.at.name}` : ''
  return line(
    `${entry.subject.id === focused ? 'Selected: ' : ''}${entry.subject.label}${where}: ${tagsOf(entry).join(', ')}.`,
  )
}

const drawEntry = ({ challenge, focus }: DesignState, entry: Entry, columns: number, theme: Theme): Line => {
  if ('heading' in entry) return line(entry.heading, 'title')
  const indent = '  '.repeat(entry.depth)
  if ('note' in entry) return line(`  ${indent}${entry.note}`, 'dim')
  const isFocused = entry.subject.id === focus.subject
  const name = `${isFocused ? theme.glyph.pointer : ' '} ${indent}${entry.subject.label} `.padEnd(NAME_COLUMNS)
  const tags = fitTags(challenge.brief, entry, columns - name.length, theme)
  return [...line(name, isFocused ? 'accent' : 'plain'), ...line(tags, isFocused ? 'accent' : 'dim')]
}

const describeHidden = (entries: readonly Entry[]): string => {
  const counts = (['step', 'part'] as const).flatMap(sort => {
    const { length } = entries.filter(entry => sort in entry)
    return length > 0 ? formatCount(length, sort) : []
  })
  return counts.join(' and ')
}

/** A list that is too long scrolls with the selection, and its last row counts what is hidden. */
export const drawSubjectList = (state: DesignState, { columns, rows }: Size, theme: Theme): readonly Line[] => {
  const entries = entriesIn(state)
  if (theme.screenReader) return entries.map(entry => readEntry(entry, state.focus.subject))
  if (entries.length <= rows) return entries.map(entry => drawEntry(state, entry, columns, theme))
  const room = rows - 1
  const top = windowOfList(entries.length, entries.indexOf(focusedEntryOf(state)), room).first
  const [above, below] = [describeHidden(entries.slice(0, top)), describeHidden(entries.slice(top + room))]
  const more = alignLeftAndRight(
    line(below && `${theme.glyph.down} ${below}`, 'dim'),
    line(above && `${theme.glyph.up} ${below ? 'more' : above}`, 'dim'),
    columns,
    theme,
  )
  return [...entries.slice(top, top + room).map(entry => drawEntry(state, entry, columns, theme)), more]
}
