// An open brief's board lists subjects, which are its steps and parts. All subjects of one sort have the same rows.
import type { DesignChange } from '#/design/changing/apply-changes.ts'
import type { WrittenStep } from '#/design/reading/written-steps.ts'

/** The label of each row. The keys cannot be renamed, because `--set` and journals use them: `charge.key=yes`. */
export const STEP_ROWS = {
  timeout: 'timeout',
  retries: 'retries',
  key: 'key',
  breaker: 'breaker',
  optional: 'on failure',
  move: 'position',
  when: 'when',
  cache: 'cache',
  undo: 'undo',
} as const

export const PART_ROWS = {
  machines: 'machines',
  workers: 'workers',
  replication: 'replication',
  reads: 'reads from',
  retries: 'retries',
  key: 'key',
  redelivery: 'redelivery',
  deliveries: 'deliveries',
  ttl: 'TTL',
} as const

export type RowKind = keyof typeof STEP_ROWS | keyof typeof PART_ROWS

export const ROW_LABELS: { readonly [kind in RowKind]: string } = { ...STEP_ROWS, ...PART_ROWS }

export interface OfferedValue {
  readonly id: string
  readonly label?: string
  readonly about?: string
  /** On top of the price of any machines that it adds. */
  readonly price?: number
  readonly drawback?: string
  readonly changes: readonly DesignChange[]
}

export interface ChangeableRow {
  readonly about: string
  /** In the order of the board. */
  readonly values: readonly OfferedValue[]
  /** The id of the value that the design has as it was written. */
  readonly start: string
  /** Such as `$20 each`. */
  readonly priceTag?: string
}

export interface RefusedRow {
  readonly whyNot: string
}

export type BoardRow = { readonly kind: RowKind } & (
  | RefusedRow
  | { readonly valueIds: readonly string[]; readonly priceTag?: string }
)

export interface BoardSubject {
  readonly id: string
  readonly label: string
  readonly sort: 'step' | 'part'
  readonly rows: readonly BoardRow[]
}

export const decisionIdOf = (subject: string, kind: RowKind): string => `${subject}.${kind}`

/** `charge` for a call, and otherwise `save-order`. It stays the same through all changes. */
export const stepIdOf = ({ verb, name }: Pick<WrittenStep, 'verb' | 'name'>): string =>
  verb === 'call' ? name : `${verb}-${name}`

export const stepLabelOf = ({ verb, name }: Pick<WrittenStep, 'verb' | 'name'>): string =>
  verb === 'call' ? name : `${verb} ${name}`

/** The same for all the steps of one list. */
export const listKeyOf = ({ path }: WrittenStep): string => path.slice(0, -1).join()

/** The board keeps room for this long a text about the selected subject. */
export const MAX_ABOUT_LENGTH = 156
