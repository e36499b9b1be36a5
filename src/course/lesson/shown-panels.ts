import type { LabDefinition } from '../../engine/lab/definition/lab-schema.ts'
import { panelDefinitionsOf } from '../../engine/lab/panels/resolve-panels.ts'
import { ContentError } from '../../files/content-error.ts'
import type { Page } from './page.ts'
import { namesInShowList } from './show-list.ts'

export const validateShownPanels = (page: Page, lab: LabDefinition, file: string): void => {
  const panels = Object.keys(panelDefinitionsOf(lab))
  const unknown = namesInShowList(page.showList, 'panel').find(name => !panels.includes(name))
  if (unknown === undefined) return
  const owner = page.task.kind === 'puzzle' ? 'puzzle' : 'lab'
  const remedy = panels.length === 0 ? `declare it under "panels:" in ${owner}.yaml` : `it has ${panels.join(', ')}`
  throw new ContentError(
    { file, line: page.lineOfShowSetting ?? page.line },
    `the ${owner} has no panel "${unknown}"; ${remedy}`,
  )
}
