import type { Lab } from '../../definition/lab.ts'
import type { DefinitionPath } from '../../definition/lab-error.ts'
import type { ChartUnit } from '../../definition/numbers-schema.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { parseNodes } from '../../definition/resolve-nodes.ts'
import type { RunView } from '../../run/run-view.ts'
import { formatQuantity } from '../format-quantity.ts'
import { HUES } from '../label.ts'
import { type AmountScope, type EventCounter, resolveLiveAmount } from '../live-amount.ts'
import { resolveLiveCaption } from '../live-caption.ts'
import { type LiveLabel, resolveLiveLabel } from '../live-label.ts'
import type { Gauge, GaugePart } from '../shapes/gauges.ts'
import type { PanelSourceFactory, PanelViewpoint } from '../source.ts'

type Definition = PanelDefinitionOf<'gauges'>
type GaugeDefinition = Definition['gauges'][number]
/** The running total of each `EventCounter` that the panel's amounts use, in the order of `AmountScope.counters`. */
type Counts = readonly number[]
/** A value that is computed from the current state of the run each time that the panel is drawn. */
type Live<Value> = (run: RunView, viewpoint: PanelViewpoint, counts: Counts) => Value

interface Reading {
  readonly gauge: Gauge
  /** A key made of the gauge's unit and declared `max`. Gauges with the same key are drawn to the same scale. */
  readonly scale: string
}

const format = (amount: number, unit: ChartUnit = 'count'): string => formatQuantity(amount, unit).replace(/\.00$/, '')

/**
 * Returns a function that computes the coloured parts of a gauge's bar. A gauge that declares no `parts` has a single
 * unnamed one, or null while its amount has nothing to measure.
 */
const resolveLiveParts = (
  definition: GaugeDefinition,
  scope: AmountScope,
  path: DefinitionPath,
): Live<GaugePart[] | null> => {
  const singleAmount = resolveLiveAmount(definition.amount, scope, [...path, 'amount'])
  const sizes = definition.parts?.map(({ amount }, index) =>
    resolveLiveAmount(amount, scope, [...path, 'parts', index, 'amount']),
  )
  return (run, { colourOf }, counts) => {
    if (definition.parts === undefined) {
      const amount = singleAmount(run, counts)
      return amount === null ? null : [{ amount, tint: definition.tint ?? 'blue' }]
    }
    return definition.parts.map(({ name, tint }, index) => {
      const amount = sizes?.[index]?.(run, counts) ?? 0
      return { name, amount, tint: tint ?? colourOf(name) ?? HUES[index], value: format(amount, definition.unit) }
    })
  }
}

/**
 * For a gauge that is over its limit: splits its single unnamed part at the limit, and makes the excess red. Named
 * parts are left as they are.
 */
const markExcess = (parts: readonly GaugePart[], limit: number): readonly GaugePart[] =>
  parts.flatMap(part =>
    part.name === undefined
      ? [
          { ...part, amount: limit },
          { amount: part.amount - limit, tint: 'bad' },
        ]
      : [part],
  )

const resolveLiveGauge = (
  definition: GaugeDefinition,
  lab: Lab,
  scope: AmountScope,
  path: DefinitionPath,
): Live<Reading | undefined> => {
  const { unit = 'count', limitLabel = 'limit' } = definition
  const text = (key: 'label' | 'value' | 'note'): LiveLabel =>
    resolveLiveLabel(definition[key], lab, [...path, key], scope.subject)
  const [labelOf, readingOf, noteOf] = [text('label'), text('value'), text('note')]
  const partsOf = resolveLiveParts(definition, scope, path)
  const maxOf = resolveLiveAmount(definition.max, scope, [...path, 'max'])
  const limitOf = resolveLiveAmount(definition.limit, scope, [...path, 'limit'])
  return (run, viewpoint, counts) => {
    const label = labelOf(run, viewpoint)
    if (label === undefined) return undefined
    const [parts, max, limit] = [partsOf(run, viewpoint, counts) ?? [], maxOf(run, counts), limitOf(run, counts)]
    const total = parts.reduce((sum, { amount }) => sum + amount, 0)
    const isOver = limit !== null && total > limit
    const reading = parts.length === 0 ? 'nothing yet' : format(total, unit)
    const gauge: Gauge = {
      label,
      parts: isOver ? markExcess(parts, limit) : parts,
      hasPointers: definition.pointers,
      max: Math.max(max ?? 0, limit ?? 0, total),
      limit: limit === null ? undefined : { amount: limit, label: `${limitLabel} ${format(limit, unit)}`.trim() },
      value: readingOf(run, viewpoint) ?? { text: reading, tint: isOver ? 'bad' : 'strong' },
      note: definition.note === undefined ? undefined : (noteOf(run, viewpoint) ?? { text: '' }),
    }
    return { gauge, scale: `${unit} ${max}` }
  }
}

const toSharedScales = (readings: readonly Reading[]): readonly Gauge[] => {
  const scales = new Map<string, number>()
  for (const { gauge, scale } of readings) scales.set(scale, Math.max(gauge.max, scales.get(scale) ?? 0))
  return readings.map(({ gauge, scale }) => ({ ...gauge, max: scales.get(scale)! }))
}

/**
 * Shows the gauges that the lab file lists: bars whose lengths are computed from the run. A gauge with `each` is
 * repeated for each of those nodes.
 */
export const gaugesSource: PanelSourceFactory<Definition, Counts> = (definition, lab, path) => {
  const counters: EventCounter[] = []
  const rows = definition.gauges.flatMap((gauge, index) => {
    const gaugePath = [...path, 'gauges', index]
    const nodes = gauge.each === undefined ? [undefined] : parseNodes(gauge.each, lab.names, [...gaugePath, 'each'])
    return nodes.map(node => ({
      node,
      read: resolveLiveGauge(gauge, lab, { names: lab.names, subject: node ?? '*', counters }, gaugePath),
    }))
  })
  const aside = resolveLiveLabel(definition.aside, lab, [...path, 'aside'])
  const caption = resolveLiveCaption(definition.caption, lab, path)
  return {
    observe: (counts, event, run) => {
      const added = counters.map(counter => counter(event, run))
      return added.some(amount => amount > 0) ? added.map((amount, index) => (counts?.[index] ?? 0) + amount) : counts
    },
    picture: (run, viewpoint, counts = []) => {
      const readings = rows
        .filter(({ node }) => node === undefined || run.world.nodes[node] !== undefined)
        .flatMap(({ read }) => read(run, viewpoint, counts) ?? [])
      return {
        title: definition.title,
        aside: aside(run, viewpoint)?.text,
        shapes: [{ kind: 'gauges', gauges: toSharedScales(readings) }, ...caption(run, viewpoint)],
      }
    },
  }
}
