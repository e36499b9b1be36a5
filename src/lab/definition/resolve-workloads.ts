import { msToUs } from '../../kernel/time.ts'
import type { NodeNames } from '../language/lab-names.ts'
import type { Workload } from './lab.ts'
import { LabError } from './lab-error.ts'
import type { LabDefinition, WorkloadDefinition } from './lab-schema.ts'
import { parseStaticNodeSets } from './resolve-nodes.ts'

const loadOf = ({ ratePerS, every, thinkMs }: WorkloadDefinition): Workload['load'] =>
  ratePerS === undefined
    ? { type: 'closed', thinkMs: thinkMs ?? 0 }
    : { type: 'open', ratePerS, even: every === 'even' }

export const resolveWorkloads = (definition: LabDefinition, names: NodeNames): readonly Workload[] =>
  Object.entries(definition.workloads ?? {}).map(([name, workload]): Workload => {
    const path = ['workloads', name, 'clients']
    const clients = parseStaticNodeSets(workload.clients, names, path)
    const server = clients.find(id => names.servers.includes(id))
    if (server !== undefined)
      throw new LabError(path, `${server} is a server; name a client, or give its role "kind: client".`)
    return {
      name,
      clients,
      load: loadOf(workload),
      mix: Object.entries(workload.mix).map(([kind, weight]) => ({ kind: kind as keyof typeof workload.mix, weight })),
      keys: workload.keys,
      startUs: Math.round((workload.startMs ?? 0) * 1000),
      endUs: workload.endMs === undefined ? Number.MAX_SAFE_INTEGER : msToUs(workload.endMs),
      maxOperationsPerClient: workload.count ?? Number.MAX_SAFE_INTEGER,
    }
  })
