import type { ReactNode } from 'react'
import { answerText, type Result } from '../../course/atlas/experiment.ts'
import { beside, blankLine, type Line, line, lineWidth, toWidth } from '../line.ts'
import type { Context, ViewProps } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import { Say } from '../words/say.tsx'
import { wrap } from '../wrap.ts'
import type { Comparison, Tried } from './atlas-state.ts'
import { answerCell, mapAt, REQUEST_COLUMNS, requestCell } from './results.ts'

const centred = (text: Line, width: number): Line => [
  { text: ' '.repeat(Math.max(0, Math.floor((width - lineWidth(text)) / 2))) },
  ...text,
]

const resultAt = ({ cut }: Tried, row: number): Result => cut.results[row] as Result

const readOut = ({ sides }: Comparison): readonly Line[] =>
  sides[0].cut.results.map(({ phase, request }, row) => {
    const answers = sides.map(side => `${side.preset.lab.title}: ${answerText(resultAt(side, row))}.`)
    return line(`${phase}, ${request}. ${answers.join(' ')}`)
  })

const GAP = 4

/** Each system has one half, and the requests stand between their answers. A small screen has no room for the maps. */
const drawn = ({ sides, row }: Comparison, { size, theme }: Context): readonly Line[] => {
  const layout = layoutOf(size)
  const width = size.columns - 2
  const half = Math.floor((width - GAP) / 2)
  const halves = (draw: (side: Tried) => readonly Line[]): readonly Line[] =>
    beside(
      sides.map(side => ({ lines: draw(side), width: half })),
      theme,
      GAP,
    )
  const answerColumns = Math.floor((width - REQUEST_COLUMNS - 2) / 2)
  const answer = (side: Tried, at: number): Line =>
    toWidth(centred([answerCell(resultAt(side, at))], answerColumns), answerColumns, theme)
  const table = sides[0].cut.results.map(
    (result, at, all): Line => [
      ...answer(sides[0], at),
      { text: at === row && layout.beside ? `${theme.glyph.now} ` : '  ', style: 'accent' },
      ...requestCell(result, all[at - 1], theme),
      ...answer(sides[1], at),
    ],
  )
  return [
    ...halves(({ system, preset, cut }) => [
      centred(line(system.name, 'title'), half),
      centred(line(preset.setting), half),
      ...(layout.beside ? mapAt(cut, row, half, layout.wide ? 13 : 8, theme) : []),
    ]),
    blankLine,
    ...table,
    ...(layout.wide ? [blankLine, ...halves(({ preset }) => wrap(preset.says, half))] : []),
  ]
}

/** Two systems under the same cut. */
export const ComparisonScreen = ({ context, state }: ViewProps<Comparison>): ReactNode => (
  <Screen
    context={context}
    title="The same cut"
    place={<Say style="old">The price is $200. Alice and n1 are cut off.</Say>}
    whole={context.theme.isRead ? readOut(state) : drawn(state, context)}
    keys={state.sides.flatMap(({ system }, at) =>
      system.presets.length > 1
        ? [{ key: `${at + 1}`, label: `next setting on the ${at === 0 ? 'left' : 'right'}` }]
        : [],
    )}
    fixedKeys={[
      ...(layoutOf(context.size).beside ? [{ key: '↑ ↓', label: 'show another moment' }] : []),
      { key: 'esc', label: 'back' },
      { key: '?', label: 'more' },
    ]}
  />
)
