import type { Lesson } from '../lesson/lesson.ts'
import type { Block, Inline } from '../lesson/prose.ts'
import type { System } from './system.ts'

/** The lesson with a link to the atlas wherever its pages name a real system. */
export const withSystemLinks = (lesson: Lesson, atlas: readonly System[]): Lesson => {
  if (atlas.length === 0) return lesson
  const ids = new Map(atlas.map(({ mentionedAs, id }) => [mentionedAs, id]))
  const names = new RegExp(`\\b(${[...ids.keys()].join('|')})\\b`)
  const inInline = (inline: Inline): readonly Inline[] => {
    if (inline.style === 'code' || inline.style === 'term') return [inline]
    const parts = inline.text.split(names).filter(text => text !== '')
    return parts.map(text => {
      const system = ids.get(text)
      return system === undefined ? { ...inline, text } : { text, style: 'term', system }
    })
  }
  const inBlock = (block: Block): Block => {
    if (block.kind === 'code') return block
    if (block.kind === 'table')
      return { ...block, rows: block.rows.map(row => row.map(cell => cell.flatMap(inInline))) }
    if (block.kind === 'list') return { ...block, items: block.items.map(item => item.flatMap(inInline)) }
    return { ...block, text: block.text.flatMap(inInline) }
  }
  const pages = lesson.pages.map(page => ({ ...page, blocks: page.blocks.map(inBlock), more: page.more.map(inBlock) }))
  return { ...lesson, pages }
}
