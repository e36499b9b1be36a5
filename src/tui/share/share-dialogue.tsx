import type { ReactNode } from 'react'
import { isWhatIfCode } from '../../lab/session/run-code.ts'
import { blankLine, type Line, line } from '../line.ts'
import type { ScreenComponentProps } from '../screen/context.ts'
import { Screen } from '../screen/screen.tsx'
import { wrapText } from '../wrap-text.ts'
import { shareOptionsOf } from './share-keys.ts'

const instructionsFor = (code: string): string =>
  `Put it in single quotes: netsplit lab '...' opens ${isWhatIfCode(code) ? 'this what-if' : 'the run at this moment'}.`

/** The run code has no margins, so that selecting it on the screen copies nothing else. */
export const ShareDialogue = ({ context, state: code }: ScreenComponentProps<string>): ReactNode => {
  const { columns } = context.size
  const rows = Array.from({ length: Math.ceil(code.length / columns) }, (_, row) =>
    line(code.slice(row * columns, (row + 1) * columns)),
  )
  const exports = shareOptionsOf(code)
  const options = exports.map(
    ({ menuText }, index): Line => [{ text: `${index + 1} `, style: 'key' }, { text: menuText }],
  )
  const below = [blankLine, ...wrapText(instructionsFor(code), columns - 2), blankLine, ...options].map(row => [
    { text: ' ' },
    ...row,
  ])
  return (
    <Screen
      context={context}
      title="This run as one line of text"
      fullWidthLines={[...rows, ...below]}
      edgeToEdge
      hasHelp={false}
      keys={[{ key: exports.map((_, index) => index + 1).join(' '), label: 'choose' }]}
      commonKeyHints={[{ key: 'esc', label: 'back' }]}
    />
  )
}
