import { isDeepStrictEqual } from 'node:util'
import { memo, type ReactNode } from 'react'
import { clip, type Line, lineWidth, paintLines } from '../line.ts'
import { Rows } from '../terminal/rows.tsx'
import { useTheme } from '../words/say.tsx'

/** A key with what it does: `w book for Alice`. `is` is what a switch is set to. */
export interface KeyHint {
  readonly key: string
  readonly label: string
  readonly is?: string
  /** The other values of a switch, in the order in which its key turns to them. */
  readonly others?: readonly string[]
}

const lineOf = ({ key, label, is, others = [] }: KeyHint, quiet = false): Line => [
  { text: key, style: 'key' },
  { text: ` ${label}${is === undefined ? '' : ': '}`, style: quiet ? 'old' : 'plain' },
  { text: is ?? '', style: 'strong' },
  { text: others.length === 0 ? '' : ` (or ${others.join(' / ')})`, style: 'old' },
]

const MARGIN = 1

const fits = (hints: readonly KeyHint[], columns: number, gap: number): boolean =>
  hints.reduce((sum, hint) => sum + lineWidth(lineOf(hint)), MARGIN) + gap * (hints.length - 1) <= columns

/** Three blanks between two keys; two where five of them need a whole row. */
const gapOf = (hints: readonly KeyHint[], columns: number): number => (fits(hints, columns, 3) ? 3 : 2)

/** Switches show their other values in the row of keys. Where that is too short, the values become a text of their own. */
export const placeOtherValues = (
  hints: readonly KeyHint[],
  columns: number,
): { readonly hints: readonly KeyHint[]; readonly text: string } =>
  fits(hints, columns, 2)
    ? { hints, text: '' }
    : {
        hints: hints.map(({ others: _, ...hint }) => hint),
        text: hints
          .flatMap(({ key, others = [] }) => (others.length === 0 ? [] : `press ${key} for ${others.join(' / ')}`))
          .join(' · '),
      }

/** The keys of a page, in two rows where one is too short. */
export const linesOfKeys = (hints: readonly KeyHint[], columns: number): readonly (readonly KeyHint[])[] => {
  const first = hints.findLastIndex((_, index) => fits(hints.slice(0, index + 1), columns, 2)) + 1
  return first >= hints.length ? [hints] : [hints.slice(0, first), hints.slice(first)]
}

/** The keys that mean the same everywhere, without those that find no room. `?`, the last, lists them all. */
export const fittingKeys = (hints: readonly KeyHint[], columns: number): readonly KeyHint[] =>
  hints.length < 3 || fits(hints, columns, 2) ? hints : fittingKeys(hints.toSpliced(-2, 1), columns)

interface KeyRowProps {
  readonly hints: readonly KeyHint[]
  readonly columns: number
  readonly quiet?: boolean
}

/** A row of keys. The page's own are bright, those that mean the same everywhere are quiet. */
export const KeyRow = memo(({ hints, columns, quiet = false }: KeyRowProps): ReactNode => {
  const theme = useTheme()
  const lines = hints.map(hint => lineOf(hint, quiet))
  const gap = gapOf(hints, columns)
  const row = lines.flatMap((line, index) => [{ text: ' '.repeat(index === 0 ? MARGIN : gap) }, ...line])
  // Read out loud each key is a line of its own, so that only those are read that are new.
  return <Rows rows={paintLines(theme.isRead ? lines : [clip(row, columns)], theme)} width={columns} height={1} />
}, isDeepStrictEqual)
