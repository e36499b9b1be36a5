import type { Lab } from '../definition/lab.ts'
import { type DefinitionPath, LabError } from '../definition/lab-error.ts'

/**
 * Throws LabError unless at least one of the lab's roles can run the protocol `name`, either by default or through a
 * knob.
 */
export const requireProtocolInLab = (
  name: string,
  { roles, knobs }: Pick<Lab, 'roles' | 'knobs'>,
  path: DefinitionPath,
): void => {
  const variants = [roles, ...knobs.flatMap(({ values }) => values.map(({ protocolByRole }) => protocolByRole))]
  if (!variants.some(variant => Object.values(variant).some(({ protocol }) => protocol.name === name)))
    throw new LabError([...path, 'kind'], `this panel needs a role that runs ${name}; add one, or choose another kind.`)
}
