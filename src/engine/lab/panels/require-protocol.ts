import type { Lab } from '../definition/lab.ts'
import { type DefinitionPath, LabError } from '../definition/lab-error.ts'
import { possibleProtocols } from '../definition/possible-protocols.ts'

export const requireProtocolInLab = (name: string, lab: Pick<Lab, 'roles' | 'knobs'>, path: DefinitionPath): void => {
  if (!possibleProtocols(lab).some(protocol => protocol.name === name))
    throw new LabError([...path, 'kind'], `this panel needs a role that runs ${name}; add one, or choose another kind.`)
}
