import type { LabKeyBinding } from '../lab/definition/lab.ts'
import type { Command } from '../lab/language/command.ts'
import { resolveNodeSet } from '../lab/language/node-set.ts'
import { resolveCommand } from '../lab/run/resolve-command.ts'
import type { RunView } from '../lab/run/run-view.ts'
import type { SimAction } from '../sim/spec.ts'

export const isLinkReset = (command: Command): boolean => command.verb === 'link' && command.set === 'default'

export const isSpeedReset = (command: Command): boolean => command.verb === 'slow' && command.costMs === 0

export const resetsImpairedLink = (command: Command, run: RunView): boolean => {
  if (!isLinkReset(command)) return false
  const result = resolveCommand(command, run)
  const isImpaired = (action: SimAction): boolean =>
    action.act === 'link' &&
    action.links.some(([from, to]) => {
      const current = { ...action.set, ...run.world.links[from]?.[to]?.overrides }
      return JSON.stringify(current) !== JSON.stringify(action.set)
    })
  return 'acts' in result && result.acts.some(isImpaired)
}

/** The keys that would end a loss or a delay that some link has now. */
export const linkRepairKeysOf = (run: RunView): readonly LabKeyBinding[] =>
  run.lab.keys.filter(({ commands }) => commands[0] !== undefined && resetsImpairedLink(commands[0].do, run))

const restartsDeadNode = (command: Command, run: RunView): boolean => {
  if (command.verb !== 'restart') return false
  const result = resolveNodeSet(command.nodes, run)
  return 'nodes' in result && result.nodes.some(node => run.status(node) === 'down')
}

const healsCut = (command: Command, run: RunView): boolean => {
  if (command.verb !== 'heal') return false
  const result = resolveCommand(command, run)
  const nodes = [...run.servers, ...run.clients]
  const allLinks = nodes.flatMap(from => nodes.map(to => [from, to] as const))
  const isCut = (action: SimAction): boolean =>
    action.act === 'heal' && (action.links ?? allLinks).some(([from, to]) => run.isCut(from, to))
  return 'acts' in result && result.acts.some(isCut)
}

const speedsUpSlowNode = (command: Command, run: RunView): boolean => {
  if (!isSpeedReset(command)) return false
  const result = resolveCommand(command, run)
  const isSlow = (action: SimAction): boolean => action.act === 'slow' && run.world.nodes[action.node]?.extraCpuUs !== 0
  return 'acts' in result && result.acts.some(isSlow)
}

const REPAIRS = [restartsDeadNode, speedsUpSlowNode, healsCut, resetsImpairedLink]

/** The keys that would end a crash, a slowdown, a cut, a loss or a delay that the run has now. */
export const repairKeysOf = (run: RunView): readonly LabKeyBinding[] =>
  run.lab.keys.filter(({ commands: [first] }) => first !== undefined && REPAIRS.some(repairs => repairs(first.do, run)))
