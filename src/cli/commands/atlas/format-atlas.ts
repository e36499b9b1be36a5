import {
  type AtlasExperiment,
  formatExperimentResult,
  runFaultFreeExperiment,
  runPartitionExperiment,
} from '../../../course/atlas/experiment.ts'
import {
  ATLAS_HEADINGS,
  type AtlasPreset,
  type AtlasSystem,
  explainPresetLabels,
  OVERLAPPING_REQUESTS_NOTE,
  presetsOf,
  REAL_SERVER_METHOD_NOTE,
  realServerComparisonHeading,
  SIMULATION_ASSUMPTIONS_NOTE,
} from '../../../course/atlas/system.ts'
import { plainText } from '../../../tui/line.ts'
import { wrapText } from '../../../tui/wrap-text.ts'
import { formatTable } from '../../format-table.ts'
import { requireKnownName } from '../../names.ts'

const wrapIndented = (text: string): readonly string[] =>
  wrapText(text, 76, 76).map(row => `  ${plainText(row)}`.trimEnd())

const section = (heading: string, ...texts: readonly string[]): readonly string[] => [
  heading,
  ...texts.flatMap(wrapIndented),
  '',
]

const presetLines = (preset: AtlasPreset): readonly string[] => {
  const { lab, label, says } = preset
  const results = [...runFaultFreeExperiment(preset).results, ...runPartitionExperiment(preset).results]
  const rows = results.map((result, index) => [
    result.phase === results[index - 1]?.phase ? '' : result.phase,
    result.request,
    formatExperimentResult(result),
  ])
  return [
    ...section(`${lab.title} (${label})`, says),
    ...formatTable(rows, ['left', 'left', 'left']),
    '',
    `  Run it: netsplit lab ${lab.id}`,
    '',
  ]
}

const systemLines = (system: AtlasSystem): readonly string[] => [
  ...section(system.name, system.about),
  ...section(ATLAS_HEADINGS.duringPartition, system.duringPartition),
  ...section(ATLAS_HEADINGS.withoutPartition, system.withoutPartition),
  ...section(ATLAS_HEADINGS.settings, ...Object.entries(system.settings).map(([name, does]) => `${name}: ${does}`)),
  ...section(
    'Two experiments',
    'Both begin with a price of $200. In the first, nothing breaks. In the second, Alice and her machine n1 are cut off from Bob and the other machines. Where there is a leader, it is n1. "Later" means after all timeouts have expired.',
    OVERLAPPING_REQUESTS_NOTE,
    '',
    explainPresetLabels(system.presets),
  ),
  ...system.presets.flatMap(presetLines),
  ...section(ATLAS_HEADINGS.failure, system.failure.says, `Source: ${system.failure.source}`),
  ...section(ATLAS_HEADINGS.leftOut, system.leftOut, '', SIMULATION_ASSUMPTIONS_NOTE),
  ...(system.comparedWith === null
    ? []
    : section(
        realServerComparisonHeading(system, system.comparedWith.version),
        REAL_SERVER_METHOD_NOTE,
        '',
        system.comparedWith.says,
      )),
  ...section('Sources', ...system.sources),
]

const systemListLines = (atlas: readonly AtlasSystem[]): readonly string[] => [
  'Real systems',
  ...formatTable(
    atlas.flatMap(({ id, presets }) =>
      presets.map(({ setting, label }, index) => [index === 0 ? id : '', setting, label]),
    ),
    ['left', 'left', 'left'],
  ),
  '',
  ...wrapIndented(explainPresetLabels(presetsOf(atlas))),
  '',
  '"netsplit atlas etcd" says what one of them does when the network breaks.',
  '',
]

const experimentJson = ({ session, results }: AtlasExperiment) => ({
  code: session.runCode(),
  results: results.map(({ phase, request, gets, tookMs }) => ({ phase, request, gets, tookMs })),
})

const systemJson = ({ mentionedAs: _, presets, ...system }: AtlasSystem) => ({
  ...system,
  presets: presets.map(preset => ({
    ...preset,
    lab: preset.lab.id,
    withoutCut: experimentJson(runFaultFreeExperiment(preset)),
    withCut: experimentJson(runPartitionExperiment(preset)),
  })),
})

/**
 * The output of `netsplit atlas`. It describes one real system in full, or lists all systems if `system` is null. The
 * experiments whose results it shows are simulated on each call. Throws UsageError for an unknown system.
 */
export const formatAtlas = (
  { system: query, json }: { readonly system: string | null; readonly json: boolean },
  atlas: readonly AtlasSystem[],
): string => {
  const system = atlas.find(({ id, name, mentionedAs }) =>
    [id, name, mentionedAs].some(alias => alias.toLowerCase() === query?.toLowerCase()),
  )
  const ids = atlas.map(({ id }) => id)
  if (query !== null && system === undefined) requireKnownName('system', query, ids, 'netsplit atlas')
  if (json) return `${JSON.stringify(system === undefined ? atlas.map(systemJson) : systemJson(system), null, 2)}\n`
  return (system === undefined ? systemListLines(atlas) : systemLines(system)).join('\n')
}
