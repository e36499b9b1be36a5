import { joinWithOr } from '../../../engine/kernel/join-words.ts'
import type { Lab } from '../../../engine/lab/definition/lab.ts'
import { LabError } from '../../../engine/lab/definition/lab-error.ts'
import { possibleProtocols } from '../../../engine/lab/definition/possible-protocols.ts'
import { parseStaticNodeSet } from '../../../engine/lab/definition/resolve-nodes.ts'

const PROTOCOLS_WITH_TTL_ENTRIES = ['cache', 'name-registry', 'locator']

/** Warns of a `ttl` panel, or a row of one, that would stay empty because its nodes report no entries. */
export const ttlPanelWarnings = (lab: Lab): readonly LabError[] => {
  const holders = lab.nodes
    .filter(({ role }) => possibleProtocols(lab, role).some(({ name }) => PROTOCOLS_WITH_TTL_ENTRIES.includes(name)))
    .map(({ id }) => id)
  const reads = `a ttl panel reads only ${joinWithOr(PROTOCOLS_WITH_TTL_ENTRIES.map(name => `a ${name}`))}`
  return [...lab.panels].flatMap(([name, panel]) => {
    if (panel.kind !== 'ttl') return []
    if (panel.rows === undefined && holders.length === 0)
      return new LabError(['panels', name], `${reads}, and this lab has none; choose another kind.`)
    return (panel.rows ?? []).flatMap(({ at }, index) => {
      const path = ['panels', name, 'rows', index, 'at']
      const node = parseStaticNodeSet(at, lab.names, path).find(id => !holders.includes(id))
      return node
        ? new LabError(path, `${reads}, and ${node} runs another protocol; name another node, or choose another kind.`)
        : []
    })
  })
}
