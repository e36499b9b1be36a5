import { allLessons, type Course } from '../src/course/catalogue/course.ts'
import { openCompiledCourse } from '../src/loading/compiled-course.ts'
import { type AppModel, currentScreen, isScreenComputing, isScreenPlaying } from '../src/tui/app/model.ts'
import { updateApp } from '../src/tui/app/update.ts'
import { prepareHandsOn } from '../src/tui/hands-on/hands-on-state.ts'
import { faultLetterOf } from '../src/tui/hands-on/page-scene.ts'
import { screenText } from '../test/tui/app/screen-text.ts'
import { keyMessage, Trial } from '../test/tui/app/trial.ts'
import { openForExperiment } from '../test/tui/hands-on/open-pages.ts'
import { bareNodeMs, quantile } from './support/ratios.ts'

const MAX_MEGABYTES = 250
const ACTIONS = 200

const isAtWork = (model: AppModel): boolean => {
  const screen = currentScreen(model)
  return screen.kind === 'hands-on' && screen.state.work !== null
}

/** The time from a key to its frame, and the longest slice until the run plays. */
const timeKey = (before: AppModel, key: string) => {
  const startMs = performance.now()
  let [model] = updateApp(before, keyMessage(key))
  let sliceMs = performance.now() - startMs
  const tickWhile = (goesOn: (model: AppModel) => boolean): void => {
    while (goesOn(model)) {
      const sliceStartMs = performance.now()
      ;[model] = updateApp(model, { type: 'tick', elapsedMs: 0 })
      sliceMs = Math.max(sliceMs, performance.now() - sliceStartMs)
    }
  }
  tickWhile(isAtWork)
  screenText(model)
  const ms = performance.now() - startMs
  tickWhile(isScreenComputing)
  return { model, ms, sliceMs }
}

const measurePage = ({ model, lesson }: Trial) => {
  const keys = [...'kpd'].map(letter => (faultLetterOf(lesson, letter) ? letter : letter.toUpperCase()))
  screenText(model)
  const hasty = timeKey(model, keys[0]!)
  while (prepareHandsOn(lesson));
  const lists = keys.map(key => timeKey(model, key))
  const faults = lists
    .filter(list => currentScreen(list.model).kind === 'hands-on')
    .map(list => timeKey(list.model, 'enter'))
  return {
    hastyMs: [hasty.ms],
    listMs: lists.map(({ ms }) => ms),
    faultMs: faults.map(({ ms }) => ms),
    sliceMs: [Math.max(...[hasty, ...lists, ...faults].map(({ sliceMs }) => sliceMs))],
  }
}

/** It comes first, because the peak is that of the whole process. */
const megabytesAfterManyActions = (course: Course): number => {
  const trial = new Trial(course).openLesson('failures/symmetric-partition', 1)
  const round = ['k 1', 'b', 'h', 'w', 'p 6', 'w', 'b', 'h']
  for (let count = 0; count < ACTIONS; count++) {
    trial.press(round[count % round.length]!)
    if (isScreenPlaying(trial.model)) trial.press('enter')
    screenText(trial.model)
  }
  const { screen } = trial
  if (screen.kind !== 'hands-on' || screen.state.plan.acts.length !== ACTIONS)
    throw new Error('some actions were refused')
  return process.resourceUsage().maxRSS / 1024
}

/** `npm run bench hands-on [LESSON...]`: kills, cuts and drops on every page with a run, in one process at 80x24. */
export const main = (names: readonly string[]): void => {
  const course = openCompiledCourse('dist/content')
  const memory =
    names.length === 0
      ? [[`${ACTIONS} actions on one page`, megabytesAfterManyActions(course), 'MB', MAX_MEGABYTES] as const]
      : []
  const bare: number[] = []
  const pages = allLessons(course.index)
    .filter(({ id }) => names.length === 0 || names.some(name => id.includes(name)))
    .flatMap(({ id }) => {
      bare.push(bareNodeMs())
      return course.lesson(id).pages.flatMap((_, index) => {
        const trial = new Trial(course)
        return openForExperiment(trial, id, index) ? measurePage(trial) : []
      })
    })
  const nodeMs = quantile(bare, 0.5)
  const ratio = (name: keyof (typeof pages)[number], share: number): number =>
    quantile(
      pages.flatMap(page => page[name]),
      share,
    ) / nodeMs
  const figures = [
    ['the list, 90th percentile', ratio('listMs', 0.9), 'x node', 1],
    ['the same, before the page was idle', ratio('hastyMs', 0.9), 'x node', null],
    ['the fault, median', ratio('faultMs', 0.5), 'x node', 1],
    ['the fault, 90th percentile', ratio('faultMs', 0.9), 'x node', 5],
    ["a page's longest slice, 90th percentile", ratio('sliceMs', 0.9), 'x node', null],
    ...memory,
  ] as const
  const rows = figures.map(([name, value, unit, limit]) => {
    const verdict = limit === null ? '' : `  ${value <= limit ? 'within' : 'OVER'} ${limit}`
    return `${name.padEnd(40)}${value.toFixed(2).padStart(7)} ${unit}${verdict}\n`
  })
  process.stdout.write(`${pages.length} pages; node -e 0 takes ${nodeMs.toFixed(0)} ms\n${rows.join('')}`)
  process.exitCode = figures.every(([, value, , limit]) => limit === null || value <= limit) ? 0 : 1
}
