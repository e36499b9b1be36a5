import type { Finding, FindingName } from '../../check/finding.ts'
import { requestsToInterleave } from '../../lab/explore/requests.ts'
import type { Command, ScheduledCommand } from '../../lab/language/command.ts'
import type { KnobSettings } from '../../lab/language/knob-text.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import { isLabKeyUsable } from '../../lab/session/key-usable.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { FINDING_PHRASES } from '../../lab/story/default-sentences.ts'
import type { LabSweepRequest } from '../../lab/sweep/lab-runs.ts'
import { isKnobCommand } from '../stage/lab-keys.ts'
import { type StageRun, stageRunWithSession } from '../stage/stage-run.ts'
import { createSweepMode } from './sweep.ts'

/**
 * The input of `findRunWithFinding`, which looks for a run with a given finding (an anomaly such as a stale read). It
 * first repeats the sandbox's run with other seeds. If that fails, it searches the lab's runs exhaustively.
 */
export interface FindingSearchJob {
  /** The run to repeat with other seeds, and how many seeds to try. */
  readonly seedSweep: LabSweepRequest
  /**
   * Whether the client requests in `seedSweep` are made up, because the learner has sent none. If so, and a seed
   * produces the finding, the search drops every request and fault that the finding does not need.
   */
  readonly usesSyntheticRequests: boolean
  /** The knobs' values when the learner asked for the search. The exhaustive search starts its runs with them. */
  readonly settings: KnobSettings
  /**
   * The client requests that the exhaustive search interleaves: the `request` commands of the sandbox's run. If there
   * are none, it uses the requests that the lab binds to keyboard keys.
   */
  readonly requests: readonly ScheduledCommand[]
  readonly finding: FindingName
}

/** What the search for a finding reports while it runs, and when it ends. The learner sees `status` and `reason`. */
export type FindingSearchProgress =
  | { readonly kind: 'searching'; readonly status: string }
  | { readonly kind: 'found'; readonly run: RunInputs }
  | { readonly kind: 'not-found'; readonly reason: string }

/**
 * The sandbox's mode while the learner chooses from a paged menu which finding to look for, or while the search runs.
 */
export type SandboxSearchMode =
  | { readonly kind: 'finding-menu'; readonly page: number }
  | { readonly kind: 'searching'; readonly job: FindingSearchJob; readonly status: string }

const FINDING_NAMES = Object.keys(FINDING_PHRASES) as readonly FindingName[]
/** How many seeds the search tries on the learner's run, before it searches exhaustively. */
const SEEDS_TO_TRY = 300
/** One for each of the digits 1 to 9. The digit 0 turns the page. */
const FINDINGS_PER_MENU_PAGE = 9
const findingsOnMenuPage = (page: number): readonly FindingName[] => {
  const from =
    (page * FINDINGS_PER_MENU_PAGE) %
    (Math.ceil(FINDING_NAMES.length / FINDINGS_PER_MENU_PAGE) * FINDINGS_PER_MENU_PAGE)
  return FINDING_NAMES.slice(from, from + FINDINGS_PER_MENU_PAGE)
}

/** One screenful of the menu of findings (anomalies) to search for. `page` counts from 0 and wraps around. */
export const labelsOnFindingMenuPage = (page: number): readonly string[] =>
  findingsOnMenuPage(page).map(name => FINDING_PHRASES[name])

/**
 * The most events that `seekToFinding` simulates ahead. The limit is needed because the screen does not respond in the
 * meantime.
 */
const MAX_LOOKAHEAD_EVENTS = 3000

/**
 * Rewinds or fast-forwards the run to just after the finding occurs. It looks ahead by at most
 * `MAX_LOOKAHEAD_EVENTS`, and not past the lab's end. Null if the finding does not occur.
 */
export const seekToFinding = (run: StageRun, finding: FindingName): StageRun | null => {
  const { session } = run
  const isWanted = ({ name }: Finding): boolean => name === finding
  const later = (): LabSession =>
    session.advanceTo(Math.max(session.nowUs, session.lab.untilUs), { events: MAX_LOOKAHEAD_EVENTS })
  const extended = session.findings.some(isWanted) ? session : later()
  const found = extended.findings.find(isWanted)
  if (found === undefined) return null
  // Visit the later moment first, so that its story lines stay visible after the rewind.
  const withFullStory = stageRunWithSession(run, extended)
  return stageRunWithSession(withFullStory, extended.seek({ eventCount: found.atIndex + 1 }))
}

/**
 * The gap between the client requests that the search makes up. It is a rough choice, meant to be so short that a
 * request is sent before the previous one has reached every node.
 */
const SYNTHETIC_REQUEST_INTERVAL_US = 20_000

/**
 * Prepares to repeat the current run with other seeds. If the run has no client requests, they are made up by pressing
 * each of the lab's request keys once. The made-up run starts with the knobs as they are now, instead of replaying
 * their changes.
 */
const prepareSeedSweep = (session: LabSession): Pick<FindingSearchJob, 'seedSweep' | 'usesSyntheticRequests'> => {
  const { lab, commands, settings, nowUs, servers, clients } = session
  const seedSweep = { ...createSweepMode(session).sweep, count: SEEDS_TO_TRY }
  const sendsRequest = (command: Command): boolean =>
    requestsToInterleave(lab, [{ do: command, when: { type: 'soon' } }]) !== null
  if (commands.some(({ do: command }) => sendsRequest(command))) return { seedSweep, usesSyntheticRequests: false }
  const requestKeys = lab.keys
    .filter(key => isLabKeyUsable(key, lab, [...servers, ...clients]))
    .map(({ letter }): Command => ({ verb: 'key', key: letter }))
    .filter(sendsRequest)
    .map(
      (command, index): ScheduledCommand => ({
        do: command,
        when: { type: 'at', atUs: nowUs + 1 + index * SYNTHETIC_REQUEST_INTERVAL_US },
      }),
    )
  const withoutKnobChanges = commands.filter(({ do: command }) => !isKnobCommand(lab, command))
  return {
    seedSweep: {
      ...seedSweep,
      inputs: { ...seedSweep.inputs, settings, commands: [...withoutKnobChanges, ...requestKeys] },
    },
    usesSyntheticRequests: true,
  }
}

/**
 * Handles a digit in the menu of findings. 0 turns the page. Any other digit starts the search for that finding, which
 * begins by repeating the run with other seeds.
 */
export const onFindingMenuDigit = (page: number, digit: number, session: LabSession): SandboxSearchMode => {
  if (digit === 0) return { kind: 'finding-menu', page: page + 1 }
  const finding = findingsOnMenuPage(page)[digit - 1]
  if (finding === undefined) return { kind: 'finding-menu', page }
  const requests = session.commands.flatMap(({ do: command }): readonly ScheduledCommand[] =>
    command.verb === 'request' ? [{ do: command, when: { type: 'soon' } }] : [],
  )
  return {
    kind: 'searching',
    status: '',
    job: { ...prepareSeedSweep(session), settings: session.settings, requests, finding },
  }
}
