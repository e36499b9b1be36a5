import type { MapCut } from './map-view.ts'
import type { Box, Placed } from './place-cards.ts'

/** A straight line that separates the two sides of a partition. `at` is a column for a vertical wall, a row for a level one. */
export interface Wall {
  readonly direction: 'vertical' | 'level'
  readonly at: number
}

export interface Cuts {
  readonly walls: readonly Wall[]
  /** Links that are cut and that no wall shows. `oneWay`: only from `from` to `to`. */
  readonly links: readonly (MapCut & { readonly oneWay: boolean })[]
}

/** Machines that can still reach one another, in groups. A person belongs to the group of the machine beside them. */
const groupsOf = (
  ids: readonly string[],
  isApart: (a: string, b: string) => boolean,
): readonly (readonly string[])[] => {
  const group = new Map(ids.map(id => [id, id]))
  for (const [index, a] of ids.entries()) {
    for (const b of ids.slice(index + 1)) {
      const [from, to] = [group.get(a), group.get(b)]
      if (isApart(a, b) || from === to || from === undefined) continue
      for (const [id, of] of group) if (of === to) group.set(id, from)
    }
  }
  return [...new Set(group.values())].map(name => ids.filter(id => group.get(id) === name))
}

const between = (first: readonly Box[], second: readonly Box[], direction: Wall['direction']): number | null => {
  const [start, size] = direction === 'vertical' ? (['x', 'width'] as const) : (['y', 'height'] as const)
  const end = Math.max(...first.map(box => box[start] + box[size]))
  const next = Math.min(...second.map(box => box[start]))
  return next > end ? end + Math.floor((next - end - 1) / 2) : null
}

const wallBetween = (one: readonly Box[], other: readonly Box[]): Wall | null => {
  for (const direction of ['vertical', 'level'] as const) {
    const at = between(one, other, direction) ?? between(other, one, direction)
    if (at !== null) return { direction, at }
  }
  return null
}

/** Shows a partition as a wall where one straight line separates the sides; every other link that is cut is named. */
export const cutsOf = (cuts: readonly MapCut[], placed: Placed): Cuts => {
  if (cuts.length === 0) return { walls: [], links: [] }
  const isCut = (from: string, to: string): boolean => cuts.some(cut => cut.from === from && cut.to === to)
  const links = cuts
    .filter(({ from, to }) => from < to || !isCut(to, from))
    .map(cut => ({ ...cut, oneWay: !isCut(cut.to, cut.from) }))
  const ids = [...placed.cards.keys()]
  const groups = groupsOf(ids, (a, b) => isCut(a, b) && isCut(b, a))
  const [first = [], second = [], ...more] = groups
  if (second.length === 0 || more.length > 0) return { walls: [], links }
  const boxes = (side: readonly string[]): readonly Box[] => side.flatMap(id => placed.cards.get(id) ?? [])
  const wall = wallBetween(boxes(first), boxes(second))
  if (wall === null) return { walls: [], links }
  const parted = ({ from, to }: MapCut): boolean =>
    ids.includes(from) && ids.includes(to) && first.includes(from) !== first.includes(to)
  return { walls: [wall], links: links.filter(link => link.oneWay || !parted(link)) }
}
