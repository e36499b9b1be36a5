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
 * The input to `findRunWithFinding`, which searches for a run that shows an anomaly (a `Finding`), such as a stale
 * read. The search first repeats the sandbox's run with other seeds. If no seed produces the anomaly, the model checker
 * searches the lab's runs exhaustively.
 */
export interface FindingSearchJob {
  /** The run to repeat with other seeds, and how many seeds to try. */
  readonly seedSweep: LabSweepRequest
  /** True if `seedSweep` contains generated client requests, which are added when the learner has sent no requests. */
  readonly usesSyntheticRequests: boolean
  /** The knob values for the model checker to use: the values that the learner has currently selected. */
  readonly settings: KnobSettings
  /**
   * The learner's client requests, for the model checker to interleave. If the list is empty, the model checker uses
   * the requests that the lab binds to keyboard keys.
   */
  readonly requests: readonly ScheduledCommand[]
  readonly finding: FindingName
}

/** What the search for a finding reports while it runs, and when it ends. The learner sees `status` and `reason`. */
export type FindingSearchProgress =
  | { readonly kind: 'searching'; readonly status: string }
  | { readonly kind: 'found'; readonly run: RunInputs }
  | { readonly kind: 'not-found'; readonly reason: string }

/** The sandbox's mode while the learner chooses a finding to look for, or while the search runs. */
export type SandboxSearchMode =
  | { readonly kind: 'finding-menu' }
  | { readonly kind: 'searching'; readonly job: FindingSearchJob; readonly status: string }

const FINDING_NAMES = Object.keys(FINDING_PHRASES) as readonly FindingName[]
/** How many seeds the search tries on the learner's run, before it searches exhaustively. */
const SEEDS_TO_TRY = 300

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
  const simulateAhead = (): LabSession =>
    session.advanceTo(Math.max(session.nowUs, session.lab.untilUs), { events: MAX_LOOKAHEAD_EVENTS })
  const furthestSession = session.findings.some(isWanted) ? session : simulateAhead()
  const found = furthestSession.findings.find(isWanted)
  if (found === undefined) return null
  // Go to `furthestSession` before rewinding to the finding, because `stageRunWithSession` keeps the longer story on a
  // rewind. The learner can then also read what happens after the finding.
  const withFullStory = stageRunWithSession(run, furthestSession)
  return stageRunWithSession(withFullStory, furthestSession.seek({ eventCount: found.atIndex + 1 }))
}

/**
 * The gap between the client requests that the search makes up. It is a rough choice, meant to be so short that a
 * request is sent before the previous one has reached every node.
 */
const SYNTHETIC_REQUEST_INTERVAL_US = 20_000

/**
 * Builds the seed sweep, which repeats the learner's run with other seeds. If the learner has sent no client requests,
 * the repeated run gets synthetic requests: one press of each lab key that sends a request.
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
  // Drop the commands that changed a knob, because each run of the sweep starts with the current `settings`, which
  // already include those changes.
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
 * Collects the learner's client requests for the model checker. The requests lose their times and the learner's faults
 * are left out, because the model checker chooses the order and the faults by itself.
 */
const requestsForModelChecker = ({ commands }: LabSession): readonly ScheduledCommand[] =>
  commands.flatMap(({ do: command }): readonly ScheduledCommand[] =>
    command.verb === 'request' ? [{ do: command, when: { type: 'soon' } }] : [],
  )

/** Starts a search for the finding at this position in the menu. */
export const createSearchMode = (index: number, session: LabSession): SandboxSearchMode & { kind: 'searching' } => ({
  kind: 'searching',
  status: 'Trying other random delays.',
  job: {
    ...prepareSeedSweep(session),
    settings: session.settings,
    requests: requestsForModelChecker(session),
    finding: FINDING_NAMES[index]!,
  },
})
