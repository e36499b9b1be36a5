import type { ProseBlock } from '#/course/content/lesson/prose.ts'
import type { Part } from '#/design/reading/parts.ts'
import type { DesignPlan, Wire } from '#/design/reading/plan.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import { escapeMermaid } from '#/tui/screens/share/diagrams.ts'

/** In a flowchart, a quotation mark would end the label, and a backtick would make it Markdown. */
const escapeLabel = (text: string): string =>
  escapeMermaid(text).replace(/["`*_\\[\]:@]/g, character => `#${character.charCodeAt(0)};`)

const ARROWS: { readonly [kind in Wire['kind']]: string } = {
  call: '-->',
  optional: '-.->|optional|',
  fallback: '-.->|fallback|',
  job: '==>|job|',
  outbox: '==>|outbox|',
}

const SHAPES: { readonly [kind in Part['kind']]?: readonly [string, string] } = {
  database: ['[(', ')]'],
  queue: ['[[', ']]'],
  clients: ['([', '])'],
}

const kindOf = (part: Part): string => {
  if (part.kind === 'queue' && part.consumers.length > 1) return 'topic'
  const replication = part.kind === 'database' ? `, ${part.replication}` : ''
  return part.machines.length > 1 ? `${part.kind} ×${part.machines.length}${replication}` : part.kind
}

/** The nodes are numbered, because a part may be named like a keyword, such as `end`. */
export const diagramOf = ({ parts, wires }: DesignPlan): ProseBlock => {
  const all = [...parts.values()]
  const undrawn = new Set(all)
  // A node gets its label where it first appears.
  const nodeOf = (part: Part): string => {
    const id = `p${all.indexOf(part) + 1}`
    if (!undrawn.delete(part)) return id
    const places = [...new Set(part.machines.flatMap(({ place }) => place ?? []))]
    const label = [
      ...(part.called === part.kind ? [] : [part.called]),
      kindOf(part),
      ...(places.length > 0 ? [`in ${places.join(', ')}`] : []),
    ]
    const [open, close] = SHAPES[part.kind] ?? ['[', ']']
    return `${id}${open}"${label.map(escapeLabel).join('<br>')}"${close}`
  }
  const links = [...groupBy(wires, ({ from, kind }) => `${from.name} ${kind}`).values()].map(
    group => `${nodeOf(group[0].from)} ${ARROWS[group[0].kind]} ${group.map(({ to }) => nodeOf(to)).join(' & ')}`,
  )
  const lines = [...links, ...[...undrawn].map(nodeOf)]
  return { kind: 'code', language: 'mermaid', lines: ['flowchart LR', ...lines.map(line => `  ${line}`)] }
}
