import type { NodeId } from '../../kernel/ids.ts'
import type { Lab } from '../definition/lab.ts'
import { type DefinitionPath, LabError } from '../definition/lab-error.ts'
import { possibleProtocols } from '../definition/possible-protocols.ts'
import { requireNode } from '../definition/resolve-nodes.ts'

export const requireServiceNode = (
  name: string,
  lab: Pick<Lab, 'nodes' | 'roles' | 'knobs'>,
  path: DefinitionPath,
): NodeId => {
  const node = requireNode(name, lab.nodes, path)
  const protocols = lab.nodes.flatMap(({ id, role }) => (id === node ? possibleProtocols(lab, role) : []))
  if (protocols.some(protocol => protocol.name === 'service')) return node
  throw new LabError(path, `${name} does not run the protocol "service"; name a node that does`)
}
