import type { Lab } from '../definition/lab.ts'
import type { DefinitionPath } from '../definition/lab-error.ts'
import type { LiveLabelDefinition } from '../definition/panels/live-label-schema.ts'
import type { RunView } from '../run/run-view.ts'
import { resolveLiveLabel } from './live-label.ts'
import type { TextShape } from './shapes/text.ts'
import type { PanelViewpoint } from './source.ts'

/**
 * Resolves the `caption` of the panel at `path`, a line of text below its shapes, if it has one. While none of its
 * alternative texts applies, the line is a space, so that the panel keeps its height.
 */
export const resolveLiveCaption = (
  definition: LiveLabelDefinition | undefined,
  lab: Lab,
  path: DefinitionPath,
): ((run: RunView, viewpoint: PanelViewpoint) => readonly TextShape[]) => {
  if (definition === undefined) return () => []
  const label = resolveLiveLabel(definition, lab, [...path, 'caption'])
  return (run, viewpoint) => [{ kind: 'text', lines: [[label(run, viewpoint) ?? { text: ' ' }]] }]
}
