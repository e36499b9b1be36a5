import { formatTable } from '#/cli/format-table.ts'
import { underlinedHeading, wrapParagraph } from '#/cli/plain-text.ts'
import { UsageError } from '#/cli/usage-error.ts'
import { WORKSHOP_PLANNING_MINUTES } from '#/course/workshop/times.ts'
import {
  type Challenge,
  challengeOf,
  costOf,
  isOpen,
  knownDesignsOf,
  liftedPromiseTextsOf,
  offeredDecisions,
  promiseTextsOf,
} from '#/design/briefs/brief.ts'
import type { Brief } from '#/design/briefs/brief-schema.ts'
import { type Choices, formatChoices } from '#/design/briefs/choices.ts'
import { drawbacksOf } from '#/design/briefs/drawbacks.ts'
import { labelOfChoice } from '#/design/briefs/open/positions.ts'
import { ROW_LABELS } from '#/design/briefs/open/subject.ts'
import { describeAimedFaults, describeDay, describeLoad } from '#/design/explaining/describe-design.ts'
import { formatCount } from '#/engine/kernel/plural.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { renderAcronymsOf } from './acronym-list.ts'
import { type Invitation, renderInvitation } from './invitation.ts'
import type { SheetFormat } from './sheet-format.ts'
import { formatWorkshopTime } from './workshop-context.ts'

const { welcome, debrief, closing } = WORKSHOP_PLANNING_MINUTES
/** An estimate: a team has to agree before it runs a design. */
const TEAM_SLOWDOWN = 1.5

interface BriefWorkshop {
  readonly brief: Brief
  /** The rounds that fit. */
  readonly challenges: readonly Challenge[]
  readonly designMinutes: number
  /** The command that opens the brief. */
  readonly command: string
}

/** Without `minutes`, it lasts as long as all rounds need. Throws UsageError if not even one fits. */
export const planBriefWorkshop = (brief: Brief, minutes: number | undefined, command: string): BriefWorkshop => {
  const roundMinutes = Math.ceil((TEAM_SLOWDOWN * brief.minutes) / brief.rounds.length) + debrief
  const available = minutes === undefined ? roundMinutes * brief.rounds.length : minutes - welcome - closing
  const count = Math.min(brief.rounds.length, Math.floor(available / roundMinutes))
  if (count < 1)
    throw new UsageError(
      `the first round does not fit between the welcome and the closing; give at least --minutes ${welcome + roundMinutes + closing}`,
    )
  const challenges = Array.from({ length: count }, (_, index) => challengeOf(brief, index))
  return { brief, challenges, designMinutes: Math.floor(available / count) - debrief, command }
}

const bullet = (text: string): string => wrapParagraph(text, '- ')

const titleOf = ({ index, round }: Challenge): string => `Round ${index + 1}: ${round.title} (budget $${round.budget})`

const renderPlan = ({ brief, challenges, designMinutes, command }: BriefWorkshop): readonly string[] => {
  const activities = [
    { minutes: welcome, title: 'Welcome: form teams of two or three, each with one computer' },
    ...challenges.flatMap(({ index, round }) => [
      { minutes: designMinutes, title: `Round ${index + 1}: ${round.title}` },
      { minutes: debrief, title: 'The teams compare their designs' },
    ]),
    { minutes: closing, title: 'Closing: which of these faults could strike your own system?' },
  ]
  const startOf = (index: number): number => sum(activities.slice(0, index).map(({ minutes }) => minutes))
  const rows = activities.map(({ minutes, title }, at) => [formatWorkshopTime(startOf(at)), `${minutes} min`, title])
  const left = brief.rounds.length - challenges.length
  return [
    underlinedHeading(`${brief.title}: a plan for ${startOf(activities.length)} minutes`, '='),
    formatTable(rows, ['right', 'right', 'left']).join('\n'),
    ...(left > 0 ? [`This leaves out ${formatCount(left, 'round')}. Without --minutes, the plan has them all.`] : []),
    `The times are estimates. Each team needs netsplit installed, and starts with:\n\n  ${command}`,
  ]
}

const describeLabels = ({ decisions, round }: Challenge): string => {
  const labels = decisions
    .filter(({ id }) => round.opens.includes(id))
    .flatMap(({ id, label, values }) => [
      `${id} is "${label}"`,
      ...values.flatMap(value => (value.label ? `${id}=${value.id} is "${value.label}"` : [])),
    ])
  return wrapParagraph(`On the screen, ${labels.join(', ') || 'there is no new decision'}.`)
}

/** The changes of an open brief are written as its board shows them, with a line for each step or part. */
const describeKnownDesign = ({ brief, decisions }: Challenge, choices: Choices): readonly string[] => {
  const cost = `For $${costOf(brief, choices)}:`
  if (brief.subjects === undefined) return [wrapParagraph(`${cost} ${formatChoices(choices)}`)]
  const lines = brief.subjects.flatMap(({ id, label }) => {
    const changes = decisions.flatMap(decision =>
      decision.row?.subject === id && Object.hasOwn(choices, decision.id)
        ? `${ROW_LABELS[decision.row.kind]} ${labelOfChoice(brief, decision, choices)}`
        : [],
    )
    return changes.length > 0 ? wrapParagraph(`${label}: ${changes.join(', ')}`, '    ') : []
  })
  return [cost, ...lines]
}

const renderNotes = ({ brief, challenges }: BriefWorkshop): readonly string[] => [
  underlinedHeading('Notes for the instructor', '='),
  wrapParagraph(
    'Have each team write down which day it expects to fail before it tests its design. Afterwards, ask the team with the cheapest design what it gave up. A round opens only when the one before has been solved, so give a team that is stuck one of the known designs below.',
  ),
  ...challenges.flatMap(challenge => [
    underlinedHeading(titleOf(challenge)),
    ...knownDesignsOf(challenge).map(choices =>
      [
        ...describeKnownDesign(challenge, choices),
        ...drawbacksOf(brief, choices, offeredDecisions(challenge)).map(bullet),
      ].join('\n'),
    ),
    ...(isOpen(brief) ? [] : [describeLabels(challenge)]),
  ]),
]

const renderHandout = ({ brief, challenges, command }: BriefWorkshop, format: SheetFormat): readonly string[] => [
  format.title(`${brief.title}: handout`),
  format.paragraph(`${brief.about} The usual load is ${describeLoad(brief.design)}.`),
  'Start with:',
  format.code(`  ${command}`),
  format.paragraph(
    isOpen(brief)
      ? 'Choose a step or a part with the arrow keys, and press enter for its changes. Space tests the design, the number of a day explains it, and t gives a tip.'
      : 'The arrow keys change the design, space tests it, enter explains a failure, and t gives a tip.',
  ),
  ...challenges.flatMap(challenge => {
    const { demand, promises, aimed } = challenge.round
    const days = challenge.days.slice(challenge.days.length - challenge.round.days.length)
    const demands = [
      ...days.map(day => `Day "${day.title}": ${describeDay(brief.design, day)}`),
      ...liftedPromiseTextsOf(challenge).map(says => `No longer promised: ${says}`),
      ...promiseTextsOf(promises).map(says => `Promise: ${says}`),
      ...(aimed.length > 0 ? [describeAimedFaults(aimed)] : []),
    ]
    const blanks = ['We expect to fail on', 'What failed, and why', 'Our design costs', 'What it gives up']
    return [
      format.heading(titleOf(challenge)),
      format.join([format.paragraph(demand), ...demands.map(format.bullet)]),
      ...blanks.map(label => format.paragraph(`${label}: `.padEnd(72, '_'))),
    ]
  }),
]

export const briefWorkshopParts = (
  workshop: BriefWorkshop,
  setting: Pick<Invitation, 'launchCommand' | 'glossary'>,
  format: SheetFormat,
) => {
  const { brief, challenges, designMinutes, command } = workshop
  const handout = renderHandout(workshop, format)
  const invitation = {
    ...setting,
    title: brief.title,
    minutes: welcome + challenges.length * (designMinutes + debrief) + closing,
    about:
      'In teams of two or three, you design a system within a budget, and test it against simulated failures. Nobody has to write code. Each team needs one laptop.',
    topics: challenges.map(({ index, round }) => `Round ${index + 1}: ${round.title}`),
    handedOutFiles: [],
    command: `  ${command}`,
  }
  return {
    plan: renderPlan(workshop),
    notes: renderNotes(workshop),
    handout: [...handout, ...renderAcronymsOf(handout, setting.glossary, format)],
    invitation: renderInvitation(invitation, format),
  }
}
