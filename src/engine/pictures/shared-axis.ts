import type { PanelPicture, Shape } from './picture.ts'
import type { TimeAxis } from './shapes/spans.ts'

/** Covers both axes, and skips only the time in which neither has anything to show. */
const unionOf = (a: TimeAxis, b: TimeAxis): TimeAxis => {
  const idleOf = ({ skips = [], toUs }: TimeAxis) => [...skips, { fromUs: toUs, toUs: Infinity }]
  const skips = idleOf(a).flatMap(one =>
    idleOf(b).map(other => ({ fromUs: Math.max(one.fromUs, other.fromUs), toUs: Math.min(one.toUs, other.toUs) })),
  )
  return {
    ...a,
    fromUs: Math.min(a.fromUs, b.fromUs),
    toUs: Math.max(a.toUs, b.toUs),
    unitUs: a.unitUs === b.unitUs ? a.unitUs : undefined,
    skips: skips.filter(({ fromUs, toUs }) => fromUs < toUs && toUs < Infinity),
  }
}

/** An axis with a break is made for the end of its own run, so it cannot be shared. */
const canShare = (shape: Shape | undefined): shape is Extract<Shape, { kind: 'spans' }> & { axis: TimeAxis } =>
  shape?.kind === 'spans' && shape.axis.kind === 'time' && shape.axis.endAfterBreakUs === undefined

/** Draws a moment in the same place as `other` does, which is the same panel for another run. */
export const withSharedAxis = (picture: PanelPicture, other: PanelPicture | undefined): PanelPicture => ({
  ...picture,
  shapes: picture.shapes.map((shape, index) => {
    const twin = other?.shapes[index]
    return canShare(shape) && canShare(twin)
      ? { ...shape, axis: unionOf(shape.axis, twin.axis), labelsBeside: twin.rows.map(({ label }) => label.text) }
      : shape
  }),
})
