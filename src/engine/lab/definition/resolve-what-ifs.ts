import { parseChange } from '../language/change.ts'
import { parseCondition } from '../language/condition-text.ts'
import type { LabNames } from '../language/lab-names.ts'
import { type DefinitionPath, LabError, withLabErrorPath } from './lab-error.ts'
import type { WhatIfQuestion } from './tasks.ts'
import type { WhatIfDefinition } from './what-if-schema.ts'

/** Only a question that stands alone, outside a list, may go without a reason. */
export const resolveWhatIfs = (
  definitions: WhatIfDefinition | readonly WhatIfDefinition[] = [],
  names: LabNames,
  listPath: DefinitionPath,
): readonly WhatIfQuestion[] =>
  [definitions].flat().map(({ ask, change, why = null, truth }, index) => {
    const isListed = Array.isArray(definitions)
    const path = isListed ? [...listPath, index] : listPath
    if (isListed && why === null) throw new LabError(path, 'this question has no reason; add "why" and "truth".')
    if (why !== null && truth === undefined)
      throw new LabError(path, 'nothing tests this reason; add a condition under "truth".')
    return {
      ask,
      change: withLabErrorPath([...path, 'change'], () => parseChange(change, names)),
      why,
      truth: truth === undefined ? null : withLabErrorPath([...path, 'truth'], () => parseCondition(truth, names)),
      path,
    }
  })
