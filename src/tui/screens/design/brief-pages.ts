// A round's brief, which has only what is new, and the page with all that holds in it.

import { designOf, liftedPromiseTextsOf, promiseTextsOf } from '#/design/briefs/brief.ts'
import { chosenValue, labelOfValue } from '#/design/briefs/choices.ts'
import {
  describeAimedFaults,
  describeDay,
  describeDistances,
  describeLoad,
  describePartInFull,
  describeSteps,
  describeUntested,
} from '#/design/explaining/describe-design.ts'
import { AIMED_DAY } from '#/design/faults/aimed-scenario.ts'
import { SEEDS } from '#/design/judge-design.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { pluralOf } from '#/engine/kernel/plural.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import type { Line } from '#/tui/terminal/line.ts'
import { joinWithBlankRows } from '#/tui/widgets/prose/line-blocks.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import { layoutOf } from '#/tui/widgets/screen/layout.ts'
import { boardSystemOf } from './board/board-parts.ts'
import { type DesignState, toldDrawbacksOf } from './design-state.ts'
import { drawDiagram, writerFor } from './page.ts'

const MIN_DIAGRAM_ROWS = 10

const DAYS_HEADING = 'Your design is tested in a simulation of each of these days:'
const NEW_DAYS_HEADING = 'Your design still has to pass the earlier days. This round adds:'

const describeShares = ({ challenge: { served, brief } }: DesignState): string =>
  joinWithAnd(
    Object.entries(served).map(([request, percent]) => {
      const limitMs = lookup(brief.withinMs ?? {}, request)
      const step = lookup(brief.timedTo ?? {}, request) ?? request
      const limit = limitMs && ` (${step === request ? '' : `${step} `}within ${formatDuration(limitMs)})`
      return `${percent} % of the ${pluralOf(request)}${limit || ''}`
    }),
  )

const labelOfShares = ({ challenge }: DesignState): string =>
  challenge.days.some(({ served }) => served) ? 'usual target' : 'every day'

const describeSettled = ({ challenge, choices }: DesignState, ids: readonly string[]): string =>
  challenge.decisions
    .filter(({ id }) => ids.includes(id))
    .map(decision => `${decision.label}: ${labelOfValue(chosenValue(decision, choices))}`)
    .join('; ')

export const drawBrief = (state: DesignState, context: ScreenContext): readonly Line[] => {
  const { brief, round, index } = state.challenge
  const { paragraph, labelled } = writerFor(context)
  const wasTipped = context.progress.designs.get(brief.id)?.wonWithTip.has(round.id)
  const days = [
    ...round.days.flatMap(day => labelled(day.title, describeDay(brief.design, day, false))),
    ...(round.aimed.length > 0 ? labelled(AIMED_DAY.title, describeAimedFaults(round.aimed)) : []),
  ]
  const blocks = [
    paragraph(index === 0 ? brief.about : ''),
    paragraph(round.demand, 'strong'),
    [
      ...labelled('budget', `$${round.budget}`),
      ...(index === 0 ? labelled(labelOfShares(state), `Serve ${describeShares(state)}.`) : []),
      ...liftedPromiseTextsOf(state.challenge).flatMap(says =>
        labelled('dropped', `You no longer have to keep this promise: ${says}`),
      ),
      ...promiseTextsOf(round.promises).flatMap(says => labelled('promise', says)),
      ...(round.settles.length > 0
        ? labelled('now settled', `From now on, this is set for you: ${describeSettled(state, round.settles)}.`)
        : []),
    ],
    days.length > 0 ? [...paragraph(index === 0 ? DAYS_HEADING : NEW_DAYS_HEADING), ...days] : [],
    paragraph(
      wasTipped ? 'You won this round with the tip that gives the answer. Press ! to try again.' : '',
      'highlight',
    ),
  ]
  const { rows } = layoutOf(context.size)
  const spacious = joinWithBlankRows(blocks)
  const text = [spacious, blocks.flat()].find(({ length }) => length <= rows) ?? spacious
  const room = rows - text.length - 1
  const hasRoom = room >= MIN_DIAGRAM_ROWS && layoutOf(context.size).isTall && !context.theme.screenReader
  return joinWithBlankRows([text, hasRoom ? drawDiagram(boardSystemOf(state), context, room) : []])
}

export const drawFacts = (state: DesignState, context: ScreenContext): readonly Line[] => {
  const { challenge, choices } = state
  const { brief, round, index, promises, aimed, settled } = challenge
  // The time limit of the whole brief is told only once.
  const days = brief.rounds.slice(0, index + 1).flatMap(each => each.days)
  const { paragraph, labelled } = writerFor(context)
  const design = designOf(brief, choices)
  const plan = planOf(design)
  const optional = (label: string, text: string): readonly Line[] => (text === '' ? [] : labelled(label, text))
  const limits = days.some(({ withinMs }) => withinMs) ? ". A day's own time limit replaces the usual one" : ''
  return joinWithBlankRows([
    paragraph(brief.about),
    [
      ...labelled('budget', `$${round.budget}`),
      ...labelled('usual load', describeLoad(design)),
      ...labelled(
        labelOfShares(state),
        `Serve ${describeShares(state)}. A request is served if it is answered before the client gives up${limits}. Each day is run ${SEEDS.length} times, and every run has to pass.`,
      ),
      ...promiseTextsOf(promises).flatMap(says => labelled('promise', says)),
      ...optional('settled', describeSettled(state, settled)),
    ],
    [
      ...paragraph(DAYS_HEADING),
      ...days.flatMap(day => labelled(day.title, describeDay(brief.design, day))),
      ...(aimed.length > 0 ? labelled(AIMED_DAY.title, describeAimedFaults(aimed)) : []),
    ],
    [
      ...[...plan.parts.values()].flatMap(part => labelled(part.name, describePartInFull(plan, part))),
      ...optional('distances', describeDistances(design).join('; ')),
    ],
    Object.keys(design.requests).flatMap(request => labelled(request, describeSteps(design, request))),
    toldDrawbacksOf(challenge, context.progress).flatMap(text => labelled('drawback', text)),
    optional('not tested', describeUntested(design, challenge)),
  ])
}

export const drawRestart = ({ challenge: { brief, round } }: DesignState, context: ScreenContext): readonly Line[] => {
  const { paragraph, after } = writerFor(context)
  const option = (key: string, text: string): Line[] => after([{ text: `${key} `, style: 'key' }], text)
  return joinWithBlankRows([
    paragraph('What do you want to start again?', 'strong'),
    [
      ...option('1', `This round, "${round.title}"`),
      ...(brief.rounds.length > 1 ? option('2', 'The whole brief, from round 1') : []),
    ],
    paragraph(
      'Your changes and tries there are forgotten, and solved rounds stay solved. If you needed the last tip to win a round, winning without it removes the * from the list of briefs.',
      'dim',
    ),
  ])
}
