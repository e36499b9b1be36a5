import type { Phenomenon, PhenomenonName } from '../../check/phenomenon.ts'
import type { Settings } from '../../lab/definition/lab.ts'
import { requestsIn } from '../../lab/explore/requests.ts'
import type { Command, ScheduledCommand } from '../../lab/language/command.ts'
import type { RunChoice } from '../../lab/run/run-state.ts'
import { keyWorks } from '../../lab/session/key-works.ts'
import type { Session } from '../../lab/session/session.ts'
import { FINDINGS_IN_GENERAL } from '../../lab/story/usual-sentences.ts'
import type { ManyRuns } from '../../lab/sweep/lab-runs.ts'
import { turnsSwitch } from '../stage/lab-keys.ts'
import { type RunningLab, withSession } from '../stage/running-lab.ts'
import { sweepOf } from './sweep.ts'

/** A finding to look for: in runs like the one on the screen, then in all runs of the lab. */
export interface NearestTask {
  /** The run on the screen with other seeds. */
  readonly alike: ManyRuns
  /** Whether nobody has asked for anything yet, so that the requests in these runs are made up. Those that the finding does not need are dropped. */
  readonly isMadeUp: boolean
  /** The switches as they stand now. The run on the screen may have turned them on its way. */
  readonly settings: Settings
  /** What clients have asked for so far; without any, the search takes the keys of the lab. */
  readonly asked: readonly ScheduledCommand[]
  readonly finding: PhenomenonName
}

/** What the search is doing, in words. `run` is what it found, `why` the reason why it ended without. */
export interface NearestSoFar {
  readonly doing: string
  readonly run: RunChoice | null
  readonly why: string | null
}

/** A finding is being chosen from one part of the list, or looked for. */
export type Nearest =
  | { readonly kind: 'findings'; readonly part: number }
  | { readonly kind: 'search'; readonly task: NearestTask; readonly doing: string }

const NAMES = Object.keys(FINDINGS_IN_GENERAL) as readonly PhenomenonName[]
/** Runs with other seeds that are made before the search begins. */
const RUNS_ALIKE = 300
/** As many as there are digits; `0` shows the others. */
const CHOICES = 9
const shown = (part: number): readonly PhenomenonName[] => {
  const from = (part * CHOICES) % (Math.ceil(NAMES.length / CHOICES) * CHOICES)
  return NAMES.slice(from, from + CHOICES)
}

/** What can be looked for, in words. */
export const nearestChoices = (part: number): readonly string[] => shown(part).map(name => FINDINGS_IN_GENERAL[name])

/** Events that a run may go on for while somebody waits for a key. */
const EVENTS_AHEAD = 3000

/** The run on the screen at the moment of a finding: one that can be seen already, or comes until the lab ends. Null where there is none. */
export const momentOf = (running: RunningLab, finding: PhenomenonName): RunningLab | null => {
  const { session } = running
  const isIt = ({ name }: Phenomenon): boolean => name === finding
  const later = (): Session => session.advanceTo(Math.max(session.nowUs, session.lab.untilUs), { events: EVENTS_AHEAD })
  const whole = session.phenomena.some(isIt) ? session : later()
  const found = whole.phenomena.find(isIt)
  return found === undefined ? null : withSession(withSession(running, whole), whole.seek({ index: found.atIndex + 1 }))
}

/** So soon after one another clients ask in a run that is made up: before an answer has reached everybody. */
const PAUSE_US = 20_000

/** The run on the screen. Where nobody has asked for anything, everybody presses each key of the lab that asks, once. */
const runsAlike = (session: Session): Pick<NearestTask, 'alike' | 'isMadeUp'> => {
  const { lab, commands, settings, nowUs, servers, clients } = session
  const alike = { ...sweepOf(session).task, count: RUNS_ALIKE }
  const asks = (command: Command): boolean => requestsIn(lab, [{ do: command, when: { type: 'soon' } }]) !== null
  if (commands.some(({ do: command }) => asks(command))) return { alike, isMadeUp: false }
  const asking = lab.keys
    .filter(key => keyWorks(key, lab, [...servers, ...clients]))
    .map(({ letter }): Command => ({ verb: 'key', key: letter }))
    .filter(asks)
    .map((command, at): ScheduledCommand => ({ do: command, when: { type: 'at', atUs: nowUs + 1 + at * PAUSE_US } }))
  const done = commands.filter(({ do: command }) => !turnsSwitch(lab, command))
  return { alike: { ...alike, choice: { ...alike.choice, settings, commands: [...done, ...asking] } }, isMadeUp: true }
}

/** The search after a digit: another part of the list, or the finding that was chosen. */
export const chooseNearest = (part: number, digit: number, session: Session): Nearest => {
  if (digit === 0) return { kind: 'findings', part: part + 1 }
  const finding = shown(part)[digit - 1]
  if (finding === undefined) return { kind: 'findings', part }
  const asked = session.commands.flatMap(({ do: command }): readonly ScheduledCommand[] =>
    command.verb === 'request' ? [{ do: command, when: { type: 'soon' } }] : [],
  )
  return { kind: 'search', doing: '', task: { ...runsAlike(session), settings: session.settings, asked, finding } }
}
