import { line, plainText, truncateLine } from '../terminal/line.ts'
import type { Theme } from '../terminal/theme.ts'
import { stringWidth } from '../terminal/width.ts'

/** Keeps an ending that tells machines apart: `Melbourne 2` becomes `Melb… 2`. */
export const shortenName = (name: string, width: number, theme: Theme): string => {
  if (stringWidth(name) <= width) return name
  const [suffix = ''] = / \S{1,2}$/.exec(name) ?? []
  const ending = width - stringWidth(suffix) > stringWidth(theme.glyph.ellipsis) ? suffix : ''
  const start = name.slice(0, name.length - ending.length)
  return plainText(truncateLine(line(start), width - stringWidth(ending), theme)) + ending
}

/** For the edge of a box. The spaces around the name and the mark give way before any letter does. */
export const boxTitle = (name: string, mark: string, width: number, theme: Theme): string => {
  const marked = mark === '' ? name : `${mark} ${name}`
  const fitting = [` ${marked} `, ` ${marked}`, marked].find(title => stringWidth(title) <= width)
  return fitting ?? mark + shortenName(name, width - stringWidth(mark), theme)
}
