import type { TintedLabel } from '../label.ts'

export interface ExchangeMessage {
  readonly text: string
  readonly direction: 'right' | 'left'
  /** How far it has come, from 0 to 1. */
  readonly fate: number | 'arrived' | 'lost'
}

export interface ExchangeRow {
  /** A number is a timer, with the share of it that has run out. */
  readonly left?: TintedLabel | number | undefined
  readonly message?: ExchangeMessage | undefined
  readonly right?: TintedLabel | undefined
}

interface ExchangeBox {
  readonly name: TintedLabel
  readonly state: TintedLabel | undefined
}

/** Two boxes and the messages between them, oldest first. Each box says what it did or saw in each row. */
export interface ExchangeShape {
  readonly kind: 'exchange'
  readonly above: TintedLabel | undefined
  readonly left: ExchangeBox
  readonly right: ExchangeBox
  /** The two rows of each attempt: its request and its answer. */
  readonly attempts: readonly (readonly [ExchangeRow, ExchangeRow])[]
  /** How many attempts came before these. */
  readonly earlier: number
}
