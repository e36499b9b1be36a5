import { formatSuggestion } from '../../engine/kernel/suggestion.ts'
import { ContentError } from '../../files/content-error.ts'
import type { YamlFile } from '../../files/yaml-file.ts'
import type { FrontMatter } from './front-matter.ts'
import type { Page } from './page.ts'

export const validateOutagePages = (
  { sources }: FrontMatter,
  pages: readonly Page[],
  frontMatterYaml: YamlFile,
): void => {
  const known = pages.map(({ id }) => id)
  for (const [at, { outage }] of sources.entries()) {
    if (outage === undefined || known.includes(outage.page)) continue
    throw new ContentError(
      frontMatterYaml.locate(['sources', at, 'outage', 'page']),
      `there is no page "${outage.page}"; ${formatSuggestion(outage.page, known)}`,
    )
  }
}
