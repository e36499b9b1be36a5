import type { NodeId } from '../../../kernel/ids.ts'
import { textOf } from '../../../kernel/json.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../../kernel/trace-texts.ts'
import { wallClockUs } from '../../../sim/clock.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import { parseStaticNodeSet } from '../../definition/resolve-nodes.ts'
import type { RunView } from '../../run/run-view.ts'
import { compileCaption } from '../caption.ts'
import type { PanelDataSourceFactory } from '../data-source.ts'
import { formatQuantity } from '../format-quantity.ts'
import type { TintedLabel } from '../label.ts'
import { compileLiveLabel } from '../live-label.ts'
import type { RulerClock, RulerShape } from '../shapes/ruler.ts'

interface Write {
  readonly node: NodeId
  readonly value: string
  readonly atUs: number
  readonly stampUs: number
  readonly earliestUs: number
  readonly committedUs: number | undefined
  readonly isDropped: boolean
}

const observe = (before: readonly Write[], { atUs, effects }: TraceEvent): readonly Write[] => {
  const notes = effects.filter(effect => effect.type === 'note')
  let writes = before
  for (const { node, text, data } of notes) {
    const { value, stamp } = Object(data)
    const stampUs = Number(stamp) * 1e6
    if (text === 'stamps' || text === 'stamps and waits') {
      const earliestUs = Number(Object(notes.find(note => note.text === 'is unsure')?.data).earliest ?? stamp) * 1e6
      const write = {
        node,
        value: textOf(value ?? null),
        atUs,
        stampUs,
        earliestUs,
        committedUs: undefined,
        isDropped: false,
      }
      writes = [...writes.slice(-1), write]
    }
    if (text === 'drops')
      writes = writes.map(write =>
        write.value === textOf(value ?? null) && write.stampUs === stampUs ? { ...write, isDropped: true } : write,
      )
  }
  const answering = effects.flatMap(effect =>
    effect.type === 'sent' && effect.message.info.purpose === 'reply' ? [effect.message.from] : [],
  )
  const stored = notes.some(({ text }) => text === NOTE_TEXTS.applied || text === 'drops')
  const due = writes.find(({ node, committedUs }) => committedUs === undefined && answering.includes(node))
  return stored && due ? writes.with(writes.indexOf(due), { ...due, committedUs: atUs }) : writes
}

const readingUs = (node: NodeId, run: RunView): number => {
  const clock = run.world.nodes[node]?.clock
  return clock ? wallClockUs(clock, run.nowUs) + (run.view(node).clockCorrectionUs ?? 0) : run.nowUs
}

const uncertaintyMs = (node: NodeId, run: RunView): number => run.fact(node, 'uncertainty')?.amount ?? 0

const clockOf = (node: NodeId, run: RunView, state: TintedLabel | undefined): RulerClock => {
  const errorMs = Math.round((readingUs(node, run) - run.nowUs) / 1000)
  const uncertainty = uncertaintyMs(node, run)
  return {
    name: node,
    reading: `${formatUsAsSeconds(readingUs(node, run))}${uncertainty > 0 ? ` +/-${formatUsAsSeconds(uncertainty * 1000)}` : ''}`,
    error:
      errorMs === 0
        ? { text: 'on time' }
        : { text: `${formatQuantity(Math.abs(errorMs), 'ms')} ${errorMs > 0 ? 'ahead' : 'behind'}`, tint: 'highlight' },
    state,
  }
}

const intervalOf = (node: NodeId, run: RunView): RulerShape['interval'] => {
  const [middleUs, marginUs] = [readingUs(node, run), 1000 * uncertaintyMs(node, run)]
  return { fromUs: middleUs - marginUs, toUs: middleUs + marginUs }
}

export const createClocksDataSource: PanelDataSourceFactory<PanelDefinitionOf<'clocks'>, readonly Write[]> = (
  definition,
  lab,
  path,
) => {
  const boxes = parseStaticNodeSet(definition.nodes, lab.names, [...path, 'nodes']).map(node => ({
    node,
    state: compileLiveLabel(definition.state, lab, [...path, 'state'], node),
  }))
  const caption = compileCaption(definition.caption, lab, path)
  return {
    observe: (writes = [], event) => observe(writes, event),
    picture: (run, page, writes = []) => {
      const latest = writes.at(-1)
      const isWaiting = latest !== undefined && latest.earliestUs < latest.stampUs
      return {
        title: definition.title,
        aside: `true time ${formatUsAsSeconds(run.nowUs)}`,
        shapes: [
          {
            kind: 'ruler',
            clocks: boxes
              .filter(({ node }) => node in run.world.nodes)
              .map(({ node, state }) => clockOf(node, run, state(run, page))),
            writes: writes.map(({ value, committedUs, ...write }) => ({
              ...write,
              value: { text: value, tint: page.colourOf(value) },
              untilUs: committedUs ?? run.nowUs,
            })),
            interval:
              isWaiting && run.nowUs <= (latest.committedUs ?? Infinity) ? intervalOf(latest.node, run) : undefined,
          },
          ...caption(run, page),
        ],
      }
    },
  }
}
