import type { Lesson } from '../lesson/lesson.ts'
import type { InlineText, ProseBlock } from '../lesson/prose.ts'
import type { AtlasSystem } from './system.ts'

/** Links each mention of a real system in a lesson to its atlas entry, except in code and in glossary links. */
export const withLinksToAtlas = (lesson: Lesson, atlas: readonly AtlasSystem[]): Lesson => {
  if (atlas.length === 0) return lesson
  const ids = new Map(atlas.map(({ mentionedAs, id }) => [mentionedAs, id]))
  const names = new RegExp(`\\b(${[...ids.keys()].join('|')})\\b`)
  const linkInline = (inline: InlineText): readonly InlineText[] => {
    if (inline.style === 'code' || inline.style === 'term') return [inline]
    const parts = inline.text.split(names).filter(text => text !== '')
    return parts.map(text => {
      const system = ids.get(text)
      return system === undefined ? { ...inline, text } : { text, style: 'term', system }
    })
  }
  const linkBlock = (block: ProseBlock): ProseBlock => {
    if (block.kind === 'code') return block
    if (block.kind === 'table')
      return { ...block, rows: block.rows.map(row => row.map(cell => cell.flatMap(linkInline))) }
    if (block.kind === 'list') return { ...block, items: block.items.map(item => item.flatMap(linkInline)) }
    return { ...block, text: block.text.flatMap(linkInline) }
  }
  const pages = lesson.pages.map(page => ({
    ...page,
    blocks: page.blocks.map(linkBlock),
    more: page.more.map(linkBlock),
    ...(page.stops && { stops: page.stops.map(stop => ({ ...stop, blocks: stop.blocks.map(linkBlock) })) }),
  }))
  return { ...lesson, pages }
}
