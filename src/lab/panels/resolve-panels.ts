import type { Lab } from '../definition/lab.ts'
import type { PanelDefinition, PanelDefinitionOf } from '../definition/panels/panel-schema.ts'
import type { PanelSource, PanelSourceFactory } from './source.ts'
import { breakerSource } from './sources/breaker.ts'
import { chainSource } from './sources/chain.ts'
import { gaugesSource } from './sources/gauges.ts'
import { gossipSource } from './sources/gossip.ts'
import { logsSource } from './sources/logs.ts'
import { electionSource } from './sources/logs-election.ts'
import { votesSource } from './sources/logs-votes.ts'
import { quorumSource } from './sources/quorum.ts'
import { requestsSource } from './sources/requests.ts'
import { statesSource } from './sources/states.ts'
import { stillSource } from './sources/still.ts'
import { tableSource } from './sources/table.ts'
import { timelineSource } from './sources/timeline.ts'
import { treeSource } from './sources/tree.ts'
import { ttlSource } from './sources/ttl.ts'
import { waterfallSource } from './sources/waterfall.ts'
import { workersSource } from './sources/workers.ts'

const SOURCES: { readonly [Kind in PanelDefinition['kind']]: PanelSourceFactory<PanelDefinitionOf<Kind>> } = {
  table: tableSource,
  gauges: gaugesSource,
  ttl: ttlSource,
  gossip: gossipSource,
  requests: requestsSource,
  tree: treeSource,
  states: statesSource,
  chain: chainSource,
  breaker: breakerSource,
  workers: workersSource,
  waterfall: waterfallSource,
  timeline: timelineSource,
  logs: logsSource,
  election: electionSource,
  votes: votesSource,
  quorum: quorumSource,
  still: stillSource,
}

/** The default panel for each protocol, for labs that declare none. Each is named after its kind. */
const DEFAULT_PANELS: { readonly [protocol: string]: PanelDefinition } = {
  chain: { kind: 'chain' },
  quorum: { kind: 'quorum' },
  raft: { kind: 'logs' },
  'name-registry': { kind: 'ttl' },
}

const defaultPanels = ({ roles }: Lab['definition']): { readonly [name: string]: PanelDefinition } =>
  Object.fromEntries(
    Object.values(roles)
      .flatMap(({ protocol }) => DEFAULT_PANELS[protocol] ?? [])
      .map(panel => [panel.kind, panel]),
  )

/** The panels that a lab file declares, by name, or the default panels of its protocols if it declares none. */
export const panelDefinitionsOf = (definition: Lab['definition']): { readonly [name: string]: PanelDefinition } =>
  definition.panels ?? defaultPanels(definition)

/** Keyed by a lab's `panels`, which copies of the lab share. */
const sourcesCache = new WeakMap<Lab['panels'], ReadonlyMap<string, PanelSource>>()

/** The source of each of a lab's panels, by name. Throws LabError if a panel does not fit the lab. */
export const panelSourcesOf = (lab: Lab): ReadonlyMap<string, PanelSource> => {
  const cached = sourcesCache.get(lab.panels)
  if (cached !== undefined) return cached
  const sources = new Map<string, PanelSource>()
  for (const [name, definition] of lab.panels) {
    const create = SOURCES[definition.kind] as PanelSourceFactory<PanelDefinition>
    sources.set(name, create(definition, lab, ['panels', name]))
  }
  sourcesCache.set(lab.panels, sources)
  return sources
}
