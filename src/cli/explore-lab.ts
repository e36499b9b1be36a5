import { detectors } from '../check/phenomena/detectors.ts'
import type { PhenomenonName } from '../check/phenomenon.ts'
import type { Slices } from '../check/slices.ts'
import { runOfCode } from '../course/labs/run-of-code.ts'
import type { Course } from '../course/loading/load.ts'
import { suggestion } from '../kernel/suggestion.ts'
import { type Exploration, explore, ordersOf, shorten } from '../lab/explore/explore.ts'
import { beginningOf, requestsIn } from '../lab/explore/requests.ts'
import { FAULTS, type Fault } from '../lab/explore/steps.ts'
import { parseKnobs } from '../lab/language/knob-text.ts'
import { parseScript, printScript } from '../lab/language/script-text.ts'
import { runLab } from '../lab/run/run-lab.ts'
import { type RunChoice, startRun } from '../lab/run/run-state.ts'
import { printRunCode } from '../lab/session/run-code.ts'
import type { ExploreReport, ExploreRequest } from './explore-report.ts'
import { isRunCode } from './lab-rows.ts'
import { openLab } from './open-lab.ts'
import { UsageError } from './usage-error.ts'

const named = <Name extends string>(word: string, names: readonly Name[], what: string): Name => {
  const name = names.find(each => each === word)
  if (name === undefined) throw new UsageError(`there is no ${what} "${word}"; ${suggestion(word, names)}`)
  return name
}

/** More situations than these would not fit into memory. */
const MOST_STATES = 8_000_000

/** What a command line asks to be searched, or made shorter. */
const planOf = async (course: Course, request: ExploreRequest) => {
  const finding = named<PhenomenonName>(
    request.finding,
    detectors.map(({ name }) => name),
    'finding',
  )
  if (isRunCode(request.what)) {
    const { lab, seed, settings, commands, endUs } = await runOfCode(course, request.what)
    return { lab, finding, choice: { seed, settings, commands, untilUs: endUs ?? lab.untilUs }, requests: null }
  }
  const lab = await openLab(course, request.what)
  const settings = parseKnobs(request.settings ?? '', lab.names)
  const seed = request.seed ?? lab.seed
  const commands = parseScript(request.commands ?? '', lab.names)
  const requests = requestsIn(lab, commands)
  if (requests !== null && startRun(lab, { settings }).workloads.length > 0)
    throw new UsageError(
      `clients of the lab ${lab.id} ask without end, so its runs cannot all be searched; leave them out with a knob, as in --set load=off`,
    )
  const choice: RunChoice = { seed, settings, ...(requests === null ? { commands, untilUs: lab.untilUs } : {}) }
  return { lab, finding, choice, requests }
}

/** The work of `netsplit explore`. Throws an error with a sentence for the user before it begins. */
export const exploreLab = async (course: Course, request: ExploreRequest): Promise<Slices<ExploreReport>> => {
  const { lab, finding, choice, requests } = await planOf(course, request)
  const faults = request.faults.map(fault => named<Fault>(fault, FAULTS, 'kind of fault'))
  const report = (exploration: Exploration): ExploreReport => {
    const { states, depth, complete, found, why } = exploration
    const result = { lab: lab.id, finding, states, depth, complete, why, orders: null }
    if (found === null) return { ...result, found: null }
    const { seed = lab.seed, settings = {}, commands = [], untilUs = null } = found
    const run = runLab(lab, found, { phenomena: [finding], trace: true, telling: true, judging: false })
    const sighting = run.phenomena.find(({ final }) => final)
    return {
      ...result,
      found: {
        code: printRunCode(lab, { seed, settings, commands, endUs: untilUs === lab.untilUs ? null : untilUs }),
        commands: printScript(commands),
        evidence: sighting?.evidence ?? '',
        story: run.story.filter(({ atUs }) => atUs <= (sighting?.atUs ?? 0)),
        trace: run.trace.filter(({ index }) => index <= (sighting?.atIndex ?? 0)),
      },
    }
  }
  if (requests === null) return mapped(shorten(lab, choice, finding), report)
  const wanted = {
    lab,
    choice,
    atUs: beginningOf(lab),
    finding,
    requests,
    faults,
    mostFaults: request.mostFaults,
    prompt: request.prompt,
    reach: { depth: request.depth, states: MOST_STATES },
  }
  const orders = request.counts ? ordersOf(wanted) : null
  return mapped(explore(wanted), exploration => ({ ...report(exploration), orders }))
}

function* mapped<From, To>(work: Slices<From>, change: (value: From) => To): Slices<To> {
  for (;;) {
    const { done, value } = work.next()
    if (done) return change(value)
    yield why => change(value(why))
  }
}
