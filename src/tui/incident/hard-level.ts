// At the hard level the learner acts until the harm has stopped, and then has one guess at the cause.
import {
  ACTION_EFFECTS,
  ACTION_LABELS,
  type Action,
  appsInService,
  describeAction,
  isConsumerPaused,
  refusalOf,
  restartablePartsOf,
} from '../../course/incidents/hard/actions.ts'
import { describePausedConsumer, hardIncidentTips } from '../../course/incidents/hard/debrief.ts'
import type { HardIncident } from '../../course/incidents/hard/hard-incident.ts'
import { logOf } from '../../course/incidents/hard/logs.ts'
import { metricsOf } from '../../course/incidents/hard/metrics.ts'
import {
  countBadRequests,
  createHardSimulation,
  type HardSimulation,
  harmOf,
  hasHarmStopped,
  simulateUntilAlert,
  takeAction,
} from '../../course/incidents/hard/simulation.ts'
import { APPS, SLOW_REQUEST_MS } from '../../course/incidents/hard/ticket-shop.ts'
import { describeHarm, VIEWS, type View } from '../../course/incidents/hard/views.ts'
import { followWayOut } from '../../course/incidents/hard/way-out.ts'
import { INCIDENT_ROUND_MS } from '../../course/incidents/round.ts'
import { type Score, tryCountOf } from '../../course/incidents/share-text.ts'
import { lookup } from '../../kernel/lookup.ts'
import { formatCount } from '../../kernel/plural.ts'
import type { Sliced } from '../../kernel/sliced.ts'
import { blankLine, type Line, line } from '../line.ts'
import { hardDebriefPages } from './hard-debrief.ts'
import { type HardState, INITIAL_COMMON_STATE, type IncidentTransition, startRound } from './incident-state.ts'
import type { BuildEvidence, IncidentPage, Level, Option } from './level.ts'

/** Also prepares the views, so that opening one keeps no key waiting. */
function* withViews(round: Sliced<HardSimulation>): Sliced<HardSimulation> {
  const simulation = yield* round
  yield
  metricsOf(simulation)
  yield
  logOf(simulation)
  return simulation
}

function* awaitAlert(state: HardState): Sliced<IncidentTransition> {
  const simulation = yield* withViews(simulateUntilAlert(state.simulation))
  return { state: { ...state, simulation, atAlert: simulation, shownMs: simulation.nowMs } }
}

export const openHardIncident = (incident: HardIncident): IncidentTransition => {
  const simulation = createHardSimulation(incident)
  const own = { simulation, atAlert: simulation, wayOut: null, wouldWaitingDo: false }
  return startRound<HardState>({ ...INITIAL_COMMON_STATE, level: 'hard', ...own }, awaitAlert)
}

function* awaitEffect(state: HardState, action: Action): Sliced<IncidentTransition> {
  const simulation = yield* withViews(takeAction(state.simulation, action))
  if (!hasHarmStopped(simulation)) return { state: { ...state, simulation } }
  const wouldWaitingDo = action.kind !== 'wait' && hasHarmStopped(yield* takeAction(state.simulation, { kind: 'wait' }))
  return { state: { ...state, simulation, wayOut: yield* followWayOut(state.atAlert), wouldWaitingDo } }
}

const optionToTake = (before: HardState, label: string, action: Action): Option => ({
  label,
  choose: () => {
    const refusal = refusalOf(before.simulation.taken, action)
    return refusal === null
      ? startRound(before, state => awaitEffect(state, action))
      : { state: before, notice: refusal }
  },
})

const evidenceOf =
  ({ simulation, page, filter }: HardState, view: View): BuildEvidence =>
  rowCount =>
    view.build(simulation, { page, filter, rowCount })

const rollBackMenu = (state: HardState): IncidentPage => ({
  heading: 'Roll back which change?',
  options: state.simulation.incident.changes.map(change =>
    optionToTake(state, change.undoLabel, { kind: 'roll-back', change }),
  ),
  stage: { kind: 'evidence', build: evidenceOf(state, VIEWS.changes) },
})

const PART_LABELS = { app: 'all app servers', db: 'db1 and db2' }

const restartMenu = (state: HardState): IncidentPage => ({
  heading: 'Restart what?',
  options: restartablePartsOf(state.simulation.incident).map(part =>
    optionToTake(state, lookup(PART_LABELS, part) ?? part, { kind: 'restart', part }),
  ),
})

export const actionKindsOf = ({ simulation }: HardState): readonly Action['kind'][] => [
  'roll-back',
  'restart',
  'add-machines',
  'shed-load',
  'fail-over',
  isConsumerPaused(simulation.taken) ? 'resume' : 'pause',
  'wait',
]

const actionMenu = (state: HardState): IncidentPage => ({
  heading: 'What do you do?',
  paragraphs: [
    `Each action takes ${INCIDENT_ROUND_MS / 1000} s, in which the harm adds up. It can also make things worse.`,
  ],
  options: actionKindsOf(state).map(kind => {
    const label = ACTION_LABELS[kind]
    if (kind === 'roll-back') return { label, opens: () => rollBackMenu(state) }
    return kind === 'restart' ? { label, opens: () => restartMenu(state) } : optionToTake(state, label, { kind })
  }),
  stage: {
    kind: 'rows',
    rows: () => [
      line('What each action does', 'title'),
      ...actionKindsOf(state).flatMap(kind => [line(ACTION_LABELS[kind]), line(`  ${ACTION_EFFECTS[kind]}`, 'dim')]),
    ],
  },
})

const causeMenu = (state: HardState): IncidentPage => ({
  heading: 'What was the cause?',
  options: state.simulation.incident.candidateCauses.map(guess => ({
    label: guess.label,
    choose: () => ({
      state: { ...state, guessedCauses: [guess], phase: { kind: 'debrief', index: 0 } },
      focus: 'prose',
    }),
  })),
})

const describeSituation = ({ simulation, wayOut, wouldWaitingDo }: HardState): IncidentPage => {
  const last = simulation.taken.at(-1)
  const harm = describeHarm(simulation)
  if (last === undefined)
    return {
      heading: 'The pager goes off',
      paragraphs: [harm, 'You are on call. Stop the harm, then name the cause. Reading takes no time.'],
    }
  if (wayOut === null)
    return { heading: '✗ The harm goes on', paragraphs: [`You: ${describeAction(last.action)}.`, harm] }
  const outcome = wouldWaitingDo ? 'It would have stopped without your last action.' : harm
  return {
    heading: '✓ The harm has stopped',
    isGoodNews: true,
    paragraphs: [
      `${outcome} ${describePausedConsumer(simulation) ?? ''}`.trim(),
      'Now find out what caused it. You have one guess.',
    ],
  }
}

const drawArchitecture = ({ simulation, shownMs }: HardState): readonly Line[] => {
  const added = appsInService(simulation.taken).length - APPS.length
  const row = (label: string, path: string): Line => [{ text: label.padEnd(9) }, { text: path, style: 'accent' }]
  return [
    line(`${formatCount(countBadRequests(simulation, shownMs), 'bad request')} so far`, 'strong'),
    blankLine,
    line("The ticket shop, by last year's diagram", 'title'),
    row('all', `lb → ${APPS.join(' ')}${added > 0 ? `, and ${added} of yours` : ''}`),
    row('pages', 'app → cache → catalog'),
    row('orders', 'app → db, bank, queue'),
    row('tickets', `queue → app → ${simulation.incident.courier}`),
    line(`bank and ${simulation.incident.courier} belong to other companies.`, 'dim'),
    line(`A request is slow if it takes over ${SLOW_REQUEST_MS / 1000} s.`, 'dim'),
  ]
}

export const hardLevel = (state: HardState): Level => {
  const { simulation, wayOut } = state
  const last = simulation.taken.at(-1)
  const nextStep = wayOut
    ? { label: 'Name the cause', opens: () => causeMenu(state) }
    : { label: 'Act', opens: () => actionMenu(state) }
  const scoreBy = (measure: (end: HardSimulation) => number): Score => {
    const own = measure(simulation)
    return { own, best: Math.min(own, measure(wayOut ?? simulation)) }
  }
  return {
    views: Object.values(VIEWS).map(view => ({
      ...view,
      hasFilter: view === VIEWS.logs,
      build: evidenceOf(state, view),
    })),
    overview: () => drawArchitecture(state),
    situation: () => ({ ...describeSituation(state), options: [nextStep] }),
    nextStep,
    latestAction: last && `You: ${describeAction(last.action)}`,
    tips: () => hardIncidentTips(simulation),
    debrief: context => hardDebriefPages(context, state),
    score: () => {
      const actions = scoreBy(({ taken }) => taken.length)
      return { tryCount: tryCountOf(actions), scores: { actions, harm: scoreBy(harmOf) } }
    },
  }
}
