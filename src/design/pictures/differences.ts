import type { SystemShape } from '#/engine/pictures/shapes/system.ts'
import type { Part } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { isGroup, type Step } from '../reading/steps.ts'

const fingerprintOfPart = (part: Part | undefined): string =>
  JSON.stringify(part && { ...part, machines: part.machines.map(({ place }) => place) })

/** What a step does, where, and when among the others of its request. The steps within it are compared separately. */
const fingerprintOfStep = (plan: DesignPlan, step: Step | undefined, other: DesignPlan): string | null => {
  if (step === undefined) return null
  const { at, target, runner, parent, steps, otherwise, undo, undoes, path, ...settings } = step
  const shared = plan.requests.get(step.request)?.allSteps.filter(({ id }) => other.steps.has(id))
  return JSON.stringify([settings, at.name, target.name, runner.name, undo?.id, shared?.indexOf(step)])
}

/** Selects the parts of `plan`, and the wires of its steps, that are different or missing in any of the `others`. */
export const withDifferencesMarked = (
  system: SystemShape,
  plan: DesignPlan,
  others: readonly DesignPlan[],
): SystemShape => {
  const steps = [...plan.steps.values()].filter(
    step =>
      !isGroup(step) &&
      others.some(
        other => fingerprintOfStep(plan, step, other) !== fingerprintOfStep(other, other.steps.get(step.id), plan),
      ),
  )
  const hasWire = ({ wires }: DesignPlan, from: string, to: string): boolean =>
    wires.some(wire => wire.from.name === from && wire.to.name === to)
  return {
    ...system,
    parts: system.parts.map(part => ({
      ...part,
      isSelected: others.some(
        other => fingerprintOfPart(other.parts.get(part.id)) !== fingerprintOfPart(plan.parts.get(part.id)),
      ),
    })),
    wires: system.wires.map(wire => ({
      ...wire,
      isOnPath:
        steps.some(({ runner, at }) => runner.name === wire.from && at.name === wire.to) ||
        others.some(other => !hasWire(other, wire.from, wire.to)),
    })),
  }
}
