import type { Label, LabelColour } from '../label.ts'

/** One segment of a gauge's bar. */
export interface GaugePart {
  readonly amount: number
  readonly tint?: LabelColour | undefined
  /** The part's name in the legend. Within a `GaugesShape`, parts with the same name have the same fill pattern. */
  readonly name?: string | undefined
  /** The amount with its unit, such as `1.2 MB`, for the legend and for screen readers. */
  readonly amountText?: string | undefined
}

/** A horizontal bar that shows a quantity, and optionally a limit that the quantity should stay below. */
export interface Gauge {
  readonly label: Label
  /** Drawn end to end. A part above zero is always visible, however small. */
  readonly parts: readonly GaugePart[]
  /** Whether to name the parts with callout lines instead of a legend, if they fit and no other gauge has names. */
  readonly hasPointers?: boolean | undefined
  /** The amount that fills the width, unless the parts or the limit exceed it. Equal values give equal scales. */
  readonly max: number
  /** A line across the bar with its meaning below it, such as `budget $300`. */
  readonly limit?: { readonly amount: number; readonly label: string } | undefined
  /** The reading, with its meaning: `2.1 s left`, `8 of 10 busy`. */
  readonly value: Label
  /** A line below the bar. An empty text reserves the line, which keeps the height steady. */
  readonly note?: Label | undefined
}

/** A stack of gauges. If some must give way to "and 3 more", those with `bad` or `highlight` text are kept first. */
export interface GaugesShape {
  readonly kind: 'gauges'
  readonly gauges: readonly Gauge[]
}
