import { assertNever } from '../kernel/assert-never.ts'
import type { NodeId } from '../kernel/ids.ts'
import { copyJson } from '../kernel/json.ts'
import type { TraceCause } from '../kernel/trace.ts'
import { getOrCreateLinkState } from './network.ts'
import { type ActionRefusal, refuse } from './refusal.ts'
import type { LinkSpec, SimAction } from './spec.ts'
import type { StepContext } from './step.ts'

export type DirectedLink = readonly [from: NodeId, to: NodeId]
type LinkAction = Extract<SimAction, { readonly act: 'cut' | 'heal' | 'link' }>

export const applyLinkAction = (step: StepContext, action: LinkAction): TraceCause | ActionRefusal => {
  switch (action.act) {
    case 'cut': {
      const links = linksBetween(action.from, action.to, action.oneWay)
      return changeLinks(step, links, action.act, cutLabel(action), (from, to) => {
        getOrCreateLinkState(step.world, from, to).cut = true
      })
    }
    case 'heal': {
      const links = action.links ?? findCutLinks(step)
      return changeLinks(
        step,
        links,
        action.act,
        action.links === undefined ? 'every cut heals' : healLabel(links),
        (from, to) => {
          getOrCreateLinkState(step.world, from, to).cut = false
        },
      )
    }
    case 'link': {
      const error = checkProperties(action.set)
      if (error !== undefined) return refuse(error)
      const label = `${action.links.map(formatLink).join(', ')}: ${Object.keys(action.set).join(', ')} changed`
      return changeLinks(step, action.links, action.act, label, (from, to) => {
        const link = getOrCreateLinkState(step.world, from, to)
        link.overrides = { ...link.overrides, ...copyJson(action.set) }
      })
    }
    default:
      return assertNever(action)
  }
}

const changeLinks = (
  step: StepContext,
  links: readonly DirectedLink[],
  kind: string,
  label: string,
  apply: (from: NodeId, to: NodeId) => void,
): TraceCause | ActionRefusal => {
  const unknownNode = links.flat().find(node => !step.compiledSpec.nodes.has(node))
  if (unknownNode !== undefined) return refuse(`There is no node ${unknownNode} in this run.`)
  if (links.length === 0)
    return kind === 'heal'
      ? refuse('No link is cut.', { kind: 'nothing-cut' })
      : refuse('There is no link between these nodes.')
  for (const [from, to] of links) apply(from, to)
  return { type: 'act', kind, label, nodes: [], links: links.map(([from, to]) => [from, to] as const), messages: [] }
}

const linksBetween = (from: readonly NodeId[], to: readonly NodeId[], oneWay: boolean): DirectedLink[] =>
  from.flatMap(a =>
    to
      .filter(b => b !== a)
      .flatMap((b): DirectedLink[] =>
        oneWay
          ? [[a, b]]
          : [
              [a, b],
              [b, a],
            ],
      ),
  )

const findCutLinks = (step: StepContext): DirectedLink[] =>
  Object.entries(step.world.links).flatMap(([from, row]) =>
    Object.entries(row)
      .filter(([, link]) => link.cut)
      .map(([to]): DirectedLink => [from as NodeId, to as NodeId]),
  )

const formatLink = ([from, to]: DirectedLink): string => `${from}>${to}`
const cutLabel = (action: Extract<SimAction, { readonly act: 'cut' }>): string =>
  `cut ${action.from.join(' ')} ${action.oneWay ? '>' : '|'} ${action.to.join(' ')}`
const healLabel = (links: readonly DirectedLink[]): string => `${links.map(formatLink).join(', ')} heal`

const checkProperties = (set: Partial<LinkSpec>): string | undefined => {
  for (const name of ['loss', 'duplicate', 'reorder'] as const) {
    const value = set[name]
    if (value !== undefined && !(value >= 0 && value <= 1))
      return `${name} is a probability, from 0 to 1, not ${value}.`
  }
  const { bandwidth } = set
  if (bandwidth !== undefined && bandwidth !== null && !(bandwidth > 0)) {
    return `bandwidth is above 0 bytes a second, or null for no limit, not ${bandwidth}; cut the link to stop it.`
  }
  return undefined
}
