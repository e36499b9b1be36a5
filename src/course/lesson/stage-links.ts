import { lookup } from '../../kernel/lookup.ts'
import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import { ContentError } from '../loading/content-error.ts'
import type { Page } from './page.ts'
import { type InlineText, inlinesOfBlock, transformBlockText } from './prose.ts'

/**
 * Gives each link to the stage, such as `[the leader](stage:n1)`, the colour that its target has in the lab. Throws
 * ContentError if such a link is malformed.
 */
export const validateAndColourStageLinks = (page: Page, lab: LabDefinition, file: string): Page => {
  const malformedLink = [...page.blocks, ...page.more]
    .flatMap(inlinesOfBlock)
    .flat()
    .flatMap(({ text, style }) => (style === 'code' ? [] : (/\]\(stage:([^)]*)\)/.exec(text)?.[1] ?? [])))
    .at(0)
  if (malformedLink !== undefined)
    throw new ContentError(
      { file, line: page.line },
      `a name with a space needs brackets; write (<stage:${malformedLink}>)`,
    )
  const colour = (inline: InlineText): InlineText => {
    const hue = inline.highlight === undefined ? undefined : lookup(lab.colours ?? {}, inline.highlight)
    return hue === undefined ? inline : { ...inline, hue }
  }
  return {
    ...page,
    blocks: page.blocks.map(block => transformBlockText(block, colour)),
    more: page.more.map(block => transformBlockText(block, colour)),
  }
}
