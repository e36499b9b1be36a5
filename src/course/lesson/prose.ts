import type { CategoricalColour } from '../../lab/panels/label.ts'

/**
 * A stretch of a lesson's prose in one style. Two of the styles are links, whose targets are in the fields below:
 * - A `term` link opens a glossary entry, or a real system in the atlas.
 * - A `highlight` link points out something on the stage, the pane of pictures beside the prose.
 */
export interface InlineText {
  readonly text: string
  readonly style?: 'strong' | 'emphasis' | 'code' | 'term' | 'highlight'
  /** For a link that points at something on the stage, the name of that thing: `n1` in `[the leader](stage:n1)`. */
  readonly highlight?: string
  /**
   * The text colour of a link such as `[the leader](stage:n1)`, which is the colour that n1 has on the stage. Absent if
   * the lab's `colours` have no entry for n1.
   */
  readonly colour?: CategoricalColour
  /** If the text links to a glossary entry, the id of that entry. */
  readonly term?: string
  /** If the text links to a real-world system, such as etcd, the id of that system's entry in the atlas. */
  readonly system?: string
}

/** One list of inlines for the block's paragraph, or for each list item or table cell. A code block has none. */
export const inlinesOfBlock = (block: ProseBlock): readonly (readonly InlineText[])[] => {
  if (block.kind === 'code') return []
  if (block.kind === 'table') return block.rows.flat()
  return block.kind === 'list' ? block.items : [block.text]
}

/**
 * The distinct targets of one kind of link in these blocks, in order of appearance: glossary entries (`term`), systems
 * in the atlas (`system`) or things on the stage (`highlight`).
 */
export const proseLinkTargetsOf = (
  blocks: readonly ProseBlock[],
  to: 'term' | 'system' | 'highlight' = 'term',
): readonly string[] => {
  const texts = blocks.flatMap(inlinesOfBlock).flat()
  return [...new Set(texts.flatMap(inline => inline[to] ?? []))]
}

/** A block of a lesson's prose. Code keeps its line breaks; everything else is wrapped to the pane. */
export type ProseBlock = {
  /** What is drawn to the left of a nested block: a bar for each quote around it, and an indent for each list item. */
  readonly margin?: string
} & (
  | { readonly kind: 'paragraph'; readonly text: readonly InlineText[] }
  | {
      readonly kind: 'list'
      readonly ordered: boolean
      /** The number of the first item (default 1). */
      readonly start?: number
      readonly items: readonly (readonly InlineText[])[]
    }
  | { readonly kind: 'code'; readonly language: string; readonly lines: readonly string[] }
  /** The first row holds the headings. All rows have the same number of cells. */
  | { readonly kind: 'table'; readonly rows: readonly (readonly (readonly InlineText[])[])[] }
)

export const paragraphBlock = (...text: readonly (InlineText | string)[]): ProseBlock => ({
  kind: 'paragraph',
  text: text.map(part => (typeof part === 'string' ? { text: part } : part)),
})

/** A copy of the block with `change` applied to each piece of its text. A code block is returned unchanged. */
export const transformBlockText = (block: ProseBlock, change: (inline: InlineText) => InlineText): ProseBlock => {
  if (block.kind === 'code') return block
  if (block.kind === 'table') return { ...block, rows: block.rows.map(row => row.map(cell => cell.map(change))) }
  if (block.kind === 'list') return { ...block, items: block.items.map(item => item.map(change)) }
  return { ...block, text: block.text.map(change) }
}
