import type { Lesson } from '../../course/lesson/lesson.ts'
import type { Page } from '../../course/lesson/page.ts'
import type { Knob, Lab } from '../../lab/definition/lab.ts'
import { restartsRunWhenPressed } from '../../lab/definition/restarts-run.ts'
import type { Goal } from '../../lab/definition/tasks.ts'
import { parseCondition } from '../../lab/language/condition-text.ts'
import { type Direction, PLAIN_DIRECTION } from '../../player/direction.ts'

export interface PageControls {
  /** Settings of the whole run. */
  readonly switches: readonly Knob[]
  /** The letters that act at a moment of the run, such as a crash or an operator's switch. */
  readonly moves: readonly string[]
}

const isTurnedBySolution = ({ name, key }: Knob, { solution }: Goal): boolean =>
  solution.commands.some(
    ({ do: command }) =>
      (command.verb === 'key' && command.key === key) || (command.verb === 'set' && command.knob === name),
  )

/** A knob that could also change during a run is a switch if the page's goals are solved by setting it beforehand. */
export const controlsOf = ({ offeredKeys }: Page, lab: Lab, goals: readonly Goal[]): PageControls => {
  const switches = offeredKeys
    .flatMap(letter => lab.knobs.find(({ key }) => key === letter) ?? [])
    .filter(
      knob => restartsRunWhenPressed(knob) || (goals.length > 0 && !goals.some(goal => isTurnedBySolution(knob, goal))),
    )
  return { switches, moves: offeredKeys.filter(letter => switches.every(({ key }) => key !== letter)) }
}

export const drawsMessages = ({ showList }: Pick<Page, 'showList'>): boolean =>
  showList.includes('map') || showList.includes('lanes')

export const pageDirectionOf = (lesson: Lesson, page: Page, lab: Lab, goals: readonly Goal[]): Direction => {
  const { switches, moves } = controlsOf(page, lab, goals)
  const { task, jumpToCondition } = page
  const hasOnlySwitches = switches.length > 0 && moves.length === 0
  const showsOneMoment = task.kind === 'read' && hasOnlySwitches && jumpToCondition !== null
  return {
    ...PLAIN_DIRECTION,
    moves: moves.length === 0 ? null : (page.moves ?? lesson.moves ?? 'lined-up'),
    goals,
    stops: (page.stops ?? []).map(({ when }) => parseCondition(when, lab.names)),
    at: showsOneMoment ? parseCondition(jumpToCondition, lab.names) : null,
    showsWholeRun: task.kind === 'goal' && hasOnlySwitches,
    followsMessages: drawsMessages(page),
  }
}
