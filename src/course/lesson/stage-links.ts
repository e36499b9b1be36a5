import { lookup } from '../../engine/kernel/lookup.ts'
import type { LabDefinition } from '../../engine/lab/definition/lab-schema.ts'
import { ContentError } from '../../files/content-error.ts'
import type { Page } from './page.ts'
import { textWithStops, transformPageText } from './page-text.ts'
import { type InlineText, inlinesOfBlock } from './prose.ts'

/** The Markdown parser leaves a malformed `[text](stage:target)` link as plain text. */
const unparsedLinkTargetOf = ({ text, style }: InlineText): string | undefined =>
  style === 'code' ? undefined : /\]\(stage:([^)]*)\)/.exec(text)?.[1]

/** A stage link, such as `[the leader](stage:n1)`, takes the colour of its target. Throws ContentError. */
export const validateAndColourStageLinks = (page: Page, lab: LabDefinition, file: string): Page => {
  const inlines = [...textWithStops(page), ...page.more].flatMap(inlinesOfBlock).flat()
  const [unparsedTarget] = inlines.flatMap(inline => unparsedLinkTargetOf(inline) ?? [])
  if (unparsedTarget !== undefined)
    throw new ContentError(
      { file, line: page.line },
      `a name with a space needs brackets; write (<stage:${unparsedTarget}>)`,
    )
  return transformPageText(page, inline => {
    const colour = inline.highlight === undefined ? undefined : lookup(lab.colours ?? {}, inline.highlight)
    return colour === undefined ? inline : { ...inline, colour }
  })
}
