import type { ReactNode } from 'react'
import { pagePosition } from '../../../course/lesson/counted-pages.ts'
import { currentPageOf } from '../../../course/play/page-position.ts'
import { findRoute, positionOnRoute } from '../../../course/route/route.ts'
import { formatChange } from '../../../engine/lab/language/change.ts'
import { rowsOf } from '../../../engine/lab/what-if/draft.ts'
import { isPlaying } from '../../../engine/player/playback-state.ts'
import { line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { wrapWidthOf } from '../../terminal/wrap-text.ts'
import { countUsedRows } from '../../widgets/prose/line-blocks.ts'
import { Lines } from '../../widgets/prose/lines.tsx'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { ScreenComponentProps, ScreenContext } from '../../widgets/screen/context.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { layoutOf } from '../../widgets/screen/layout.ts'
import { type PagedText, readsOn, stageTopOf, wordsInFewerRows, wordsInView } from '../../widgets/screen/pager.ts'
import { paneLayoutOf, Screen } from '../../widgets/screen/screen.tsx'
import { dotsOf, nextLabelOf } from './answer-lines.ts'
import { changesOf, chosenRowOf, chosenStopOf, draftsOf, isList } from './place.ts'
import { typingTargetOf } from './typed-value.ts'
import { nextViewOf } from './what-if-keys.ts'
import { drawOpeningStage, layOutWhatIfStage } from './what-if-stage.ts'
import { menuEntriesOf, type OpenWhatIf, type WhatIfOrigin, type WhatIfState } from './what-if-state.ts'
import { dimIfOutdated, whatIfWords } from './what-if-words.ts'

const enterLabelOf = (state: OpenWhatIf): string => {
  const { place } = state
  switch (place.kind) {
    case 'menu':
      return 'ask' in menuEntriesOf(state, place)[place.cursor]! ? 'find out' : 'try it'
    case 'objects':
      return ['how', 'when'].includes(rowsOf(draftsOf(place).at(-1)!)[0]?.name ?? '') ? 'when and how' : 'go on'
    case 'values':
      return 'take this one'
    case 'watching':
      return 'skip ahead'
    case 'answer': {
      const stop = chosenStopOf(place)!
      const time = isPlaying(state.run) ? 'pause' : 'play'
      return typeof stop === 'object' ? 'compare all' : { next: nextLabelOf(state), also: 'add a change', time }[stop]
    }
  }
}

const keyHintsOf = (state: OpenWhatIf, context: ScreenContext): readonly KeyHint[] => {
  const { place, trail, origin, field, run, view } = state
  if (field)
    return [
      { key: 'enter', label: 'try it' },
      { key: 'esc', label: 'cancel' },
    ]
  const isOnTime = chosenStopOf(place) === 'time'
  const onRun =
    chosenRowOf(place) || isOnTime
      ? { key: '← →', label: isOnTime ? 'step' : 'change', priority: 4 }
      : { key: 'space', label: isPlaying(run) ? 'pause' : 'play', priority: 1 }
  const back = trail.length === 0 && origin.page ? 'back to the page' : 'back'
  const needsTab = !layoutOf(context.size).isSideBySide || view !== 'picture'
  return [
    { key: 'enter', label: enterLabelOf(state), priority: 6 },
    ...(place.kind === 'watching' ? [] : [{ key: '↑ ↓', label: 'choose', priority: 2 }]),
    ...(place.kind === 'menu' ? [] : [onRun]),
    ...(needsTab ? [{ key: 'tab', label: nextViewOf(state, context).label, priority: 5 }] : []),
    { key: 'esc', label: view === 'picture' ? back : 'picture', short: 'back', priority: 3 },
  ]
}

const readingHintsOf = (state: OpenWhatIf, { size }: ScreenContext): readonly KeyHint[] => {
  const { field, trail, place, view } = state
  if (field) return []
  const { isLow, isSideBySide, sideColumns } = layoutOf(size)
  const hasSkippedMenu = (trail[0] ?? place).kind !== 'menu'
  return [
    typingTargetOf(state) !== null && { key: '0-9', label: 'type any value' },
    place.kept.length > 0 && { key: 'u', label: 'undo' },
    hasSkippedMenu && { key: '&', label: 'other what-ifs' },
    isLow && isSideBySide && sideColumns === 0 && view === 'picture' && { key: 'tab', label: 'story' },
  ].filter(hint => hint !== false)
}

const aboutVerbOf = (state: OpenWhatIf): string | null => {
  const { place } = state
  const entry = place.kind === 'menu' ? menuEntriesOf(state, place)[place.cursor] : isList(place) && place.verb
  return entry && 'about' in entry ? entry.about : null
}

const frameOf = (state: OpenWhatIf, context: ScreenContext) => {
  const { theme, focus } = context
  const layout = paneLayoutOf({ context, aside: aboutVerbOf(state), notice: null })
  const { rows } = layout
  const { place, nextAnswer, view } = state
  const room = {
    columns: wrapWidthOf(layout.proseColumns, theme),
    rows: theme.screenReader ? Number.POSITIVE_INFINITY : rows,
  }
  const stage = layOutWhatIfStage(state, layout, theme)
  const text: PagedText = {
    ...whatIfWords(state, room, theme),
    id: `what-if ${place.kind} ${nextAnswer === null} ${formatChange(changesOf(place).flat())}`,
    rows,
    ...((place.kind === 'watching' || chosenStopOf(place) === 'time') && { use: 'commentary' }),
    isHidden: !layout.isSideBySide && !theme.screenReader && focus === 'stage',
    stage: { id: `what-if ${view}`, height: stage.height, rows },
  }
  return { text, stage }
}

/** Null while enter belongs to a field. */
export const pagedTextOfWhatIf = (state: WhatIfState, context: ScreenContext): PagedText | null =>
  state.phase === 'open' && !state.field ? frameOf(state, context).text : null

const Indicator = ({ page, course }: Pick<WhatIfOrigin, 'page'> & Pick<ScreenContext, 'course'>): ReactNode => {
  const route = findRoute(course, page?.lesson.route)
  const number =
    page &&
    (route
      ? positionOnRoute(route, { lesson: page.lesson.id, page: currentPageOf(page).id })
      : pagePosition(page.lesson, currentPageOf(page)))
  return (
    <>
      <StyledText style="highlight">what if</StyledText>
      {number && <StyledText style="dim">{`  ${number.position}/${number.count}`}</StyledText>}
    </>
  )
}

export const WhatIfScreen = ({ context, state }: ScreenComponentProps<WhatIfState>): ReactNode => {
  const { size, theme } = context
  const { origin } = state
  const common = {
    context,
    title: sanitizeLine(origin.title),
    indicator: <Indicator page={origin.page} course={context.course} />,
  }
  if (state.phase === 'opening')
    return (
      <Screen
        {...common}
        prose={<Lines lines={[line(`What if${dotsOf(theme)}`, 'strong')]} />}
        stage={drawOpeningStage(origin, layoutOf(size), theme)}
        commonKeyHints={[
          { key: '', label: 'Simulating...' },
          { key: 'esc', label: 'back' },
        ]}
      />
    )
  const { text, stage } = frameOf(state, context)
  const words = wordsInView(text, context)
  const drawn = dimIfOutdated(state, stage.draw(stageTopOf(text, context)), theme)
  const showsStage = text.isHidden || layoutOf(size).isSideBySide
  return (
    <Screen
      {...common}
      prose={rows => <Lines lines={words.length <= rows ? words : wordsInFewerRows(text, context, rows)} />}
      stage={drawn}
      keptRows={Math.max(text.isHidden ? 0 : words.length, showsStage ? countUsedRows(drawn) : 0)}
      aside={context.notice === null ? aboutVerbOf(state) : null}
      screenReaderGetsFullStage
      readsOn={!state.field && readsOn(text, context)}
      readingHints={readingHintsOf(state, context)}
      commonKeyHints={keyHintsOf(state, context)}
    />
  )
}
