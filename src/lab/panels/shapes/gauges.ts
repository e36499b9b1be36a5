import type { Label, LabelColour } from '../label.ts'

/** One segment of a gauge's bar. */
export interface GaugePart {
  readonly amount: number
  readonly tint?: LabelColour | undefined
  /** The part's name in the legend. Within a `GaugesShape`, parts with the same name have the same fill pattern. */
  readonly name?: string | undefined
  /**
   * The amount with its unit, for a screen reader. The legend has one entry per name, so it shows the amount only if no
   * other gauge has a part of this name.
   */
  readonly value?: string | undefined
}

/** A quantity against its limit. */
export interface Gauge {
  readonly label: Label
  /** Drawn end to end. A part above zero is always visible, however small. */
  readonly parts: readonly GaugePart[]
  /**
   * Whether to name the bar's segments with lines that point at them, instead of a legend. The legend is still used if
   * the names do not fit, or if another gauge needs it.
   */
  readonly hasPointers?: boolean | undefined
  /**
   * The amount that fills the width, unless the parts or the limit exceed it. Gauges with the same `max` can be
   * compared by eye.
   */
  readonly max: number
  /** A line across the bar with its meaning below it, such as `budget $300`. */
  readonly limit?: { readonly amount: number; readonly label: string } | undefined
  /** The reading, with its meaning: `2.1 s left`, `8 of 10 busy`. */
  readonly value: Label
  /** A line below the bar. An empty text reserves the line, which keeps the height steady. */
  readonly note?: Label | undefined
}

/**
 * Gauges, one below the other. If they do not all fit, those with text that is `bad` or highlighted have priority, and
 * the rest are only counted.
 */
export interface GaugesShape {
  readonly kind: 'gauges'
  readonly gauges: readonly Gauge[]
}
