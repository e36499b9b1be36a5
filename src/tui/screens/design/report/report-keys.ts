import { findLesson } from '../../../../course/catalogue/course.ts'
import { mechanismTextsOf } from '../../../../design/explaining/mechanisms.ts'
import { causesOf, type DayCause } from '../../../../design/pictures/day-pictures.ts'
import type { Design } from '../../../../design/reading/schema.ts'
import { lookup } from '../../../../engine/kernel/lookup.ts'
import type { PressedKey } from '../../../widgets/keymap.ts'
import { withViKeys } from '../../../widgets/prose/list.ts'
import type { ScreenContext } from '../../../widgets/screen/context.ts'
import type { KeyHint } from '../../../widgets/screen/keys.tsx'
import type { ScreenTransition } from '../../../widgets/screen/transition.ts'
import { describeScrollEnd, onPageKey } from '../page.ts'
import { drawReport } from './report-body.ts'
import { movedTo, openReport, type Report, type ReportTab, tabsOf, timelineOf } from './report-state.ts'
import { causeOf, drawWords } from './report-words.ts'

type Transition = ScreenTransition<Report>

export const lookUpMechanism = (
  design: Design,
  cause: Pick<DayCause, 'mechanism' | 'part'> | undefined,
  { course }: ScreenContext,
): Pick<Transition, 'notice' | 'effects'> => {
  if (cause === undefined) return { notice: 'This day has not failed, so there is no mechanism to look up.' }
  const { lesson } = mechanismTextsOf(design, cause)
  if (findLesson(course, lesson) === undefined)
    return { notice: `The lesson is in netsplit's own course: netsplit learn ${lesson}` }
  return { effects: [{ type: 'open-lesson', id: lesson, page: 1, isLookUp: true }] }
}

const tabAfter = (report: Report): ReportTab => {
  const tabs = tabsOf(report)
  return tabs[tabs.indexOf(report.tab) + 1] ?? tabs[0]
}

const onPicture = (report: Report): Report =>
  report.tab === 'words' ? { ...report, tab: tabsOf(report)[0], scrolledRows: 0 } : report

/** It plays on from where it was paused or moved to, and otherwise from the start. */
export const togglePlayback = (before: Report): Report => {
  const report = { ...onPicture(before), isPlaying: !before.isPlaying }
  const timeline = timelineOf(report)
  if (timeline === null || !report.isPlaying) return report
  const startsOver = report.position[timeline.unit] === null || timeline.now === timeline.last
  return startsOver ? movedTo(report, timeline, timeline.first) : report
}

const step = (before: Report, direction: number): Transition => {
  const report = { ...onPicture(before), isPlaying: false }
  const timeline = timelineOf(report)
  if (timeline === null || before.tab === 'words') return { state: report }
  if (timeline.now === (direction < 0 ? timeline.first : timeline.last))
    return {
      state: report,
      notice: direction < 0 ? 'This is the start.' : 'This is the end. Press space to play it from the start.',
    }
  return { state: movedTo(report, timeline, timeline.now + direction * timeline.step) }
}

const SCROLL_ROWS = 4

const scrollSequence = (report: Report, key: PressedKey, context: ScreenContext): Transition => {
  const { maxScrolledUp } = drawReport(report, context)
  const steps = {
    up: SCROLL_ROWS,
    pageup: SCROLL_ROWS,
    home: Infinity,
    down: -SCROLL_ROWS,
    pagedown: -SCROLL_ROWS,
    end: -Infinity,
  }
  const from = Math.min(maxScrolledUp, report.scrolledRows)
  const scrolledRows = Math.max(0, Math.min(maxScrolledUp, from + (lookup(steps, withViKeys(key.id)) ?? 0)))
  return scrolledRows === from
    ? { state: report, notice: describeScrollEnd(key) }
    : { state: { ...report, scrolledRows, isPlaying: false } }
}

export const onReportKey = (report: Report, key: PressedKey, context: ScreenContext): Transition => {
  const { length } = causesOf(report.day.result)
  switch (key.action) {
    case 'next-mode':
      return { state: { ...report, tab: tabAfter(report), isPlaying: false, scrolledRows: 0 } }
    case 'toggle-playback':
      return { state: togglePlayback(report) }
    case 'left':
    case 'right':
      return step(report, key.action === 'left' ? -1 : 1)
    case 'open-lesson':
      return { state: { ...report, isPlaying: false }, ...lookUpMechanism(report.day.design, causeOf(report), context) }
    case 'next-cause':
      return length > 1
        ? { state: openReport(report.day, (report.cause + 1) % length, report.pictures) }
        : { state: report, notice: length === 1 ? 'No other cause was found on this day.' : 'This day has not failed.' }
    default:
      return report.tab === 'words'
        ? onPageKey(report, drawWords(report, context), key, context)
        : scrollSequence(report, key, context)
  }
}

export const reportKeysOf = (report: Report): readonly KeyHint[] => {
  const { length } = causesOf(report.day.result)
  const causes = {
    key: 'n',
    label: `next cause (${report.cause + 1} of ${length})`,
    short: `cause ${report.cause + 1}/${length}`,
    priority: 4,
  }
  return [
    ...(report.tab === 'words' ? [] : [{ key: '←→', label: 'step', priority: 2 }]),
    { key: 'space', label: report.isPlaying ? 'pause' : 'play', priority: 3 },
    { key: 'tab', label: tabAfter(report), priority: 4 },
    ...(length > 1 ? [causes] : []),
    ...(length > 0 ? [{ key: 'l', label: 'lesson', priority: 1 }] : []),
  ]
}
