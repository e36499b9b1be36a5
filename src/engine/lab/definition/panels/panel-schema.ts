import * as z from 'zod'
import type { DeepReadonly } from '../deep-readonly.ts'
import { appPanelSchema } from './app-schema.ts'
import { attemptsPanelSchema } from './attempts-schema.ts'
import { balancerPanelSchema } from './balancer-schema.ts'
import { blockchainPanelSchema } from './chain-schema.ts'
import { clocksPanelSchema } from './clocks-schema.ts'
import { clusterPanelSchema } from './cluster-schema.ts'
import { copiesPanelSchema } from './copies-schema.ts'
import { gaugesPanelSchema } from './gauges-schema.ts'
import { gossipPanelSchema } from './gossip-schema.ts'
import { herdPanelSchema } from './herd-schema.ts'
import { layersPanelSchema } from './layers-schema.ts'
import { electionPanelSchema, logsPanelSchema, votesPanelSchema } from './logs-schema.ts'
import { pathPanelSchema } from './path-schema.ts'
import { queuePanelSchema } from './queue-schema.ts'
import { disksPanelSchema, quorumPanelSchema } from './quorum-schema.ts'
import { replicasPanelSchema } from './replicas-schema.ts'
import { requestsPanelSchema } from './requests-schema.ts'
import { breakerPanelSchema, workersPanelSchema } from './service-schemas.ts'
import { shardsPanelSchema } from './shards-schema.ts'
import { statesPanelSchema } from './states-schema.ts'
import { stillPanelSchema } from './still-schema.ts'
import { streamPanelSchema } from './stream-schema.ts'
import { tablePanelSchema } from './table-schema.ts'
import { timelinePanelSchema } from './timeline-schema.ts'
import { treePanelSchema } from './tree-schema.ts'
import { ttlPanelSchema } from './ttl-schema.ts'
import { waitsPanelSchema } from './waits-schema.ts'
import { waterfallPanelSchema } from './waterfall-schema.ts'

export const panelSchema = z.discriminatedUnion('kind', [
  // In the order in which `docs/reference/panels.md` lists them.
  tablePanelSchema,
  gaugesPanelSchema,
  ttlPanelSchema,
  gossipPanelSchema,
  requestsPanelSchema,
  treePanelSchema,
  statesPanelSchema,
  blockchainPanelSchema,
  breakerPanelSchema,
  workersPanelSchema,
  appPanelSchema,
  balancerPanelSchema,
  herdPanelSchema,
  waitsPanelSchema,
  queuePanelSchema,
  attemptsPanelSchema,
  streamPanelSchema,
  pathPanelSchema,
  clocksPanelSchema,
  layersPanelSchema,
  waterfallPanelSchema,
  timelinePanelSchema,
  logsPanelSchema,
  electionPanelSchema,
  votesPanelSchema,
  quorumPanelSchema,
  disksPanelSchema,
  clusterPanelSchema,
  replicasPanelSchema,
  copiesPanelSchema,
  shardsPanelSchema,
  stillPanelSchema,
])

export type PanelDefinition = DeepReadonly<z.infer<typeof panelSchema>>
export type PanelDefinitionOf<Kind extends PanelDefinition['kind']> = Extract<PanelDefinition, { readonly kind: Kind }>
