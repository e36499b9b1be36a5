/** How much of the width a diagram spends on what. */
export interface Detail {
  /** The shortest bar of a gauge. With 0, it has only its number. */
  readonly bar: number
  /** The blank columns inside each side of a box. */
  readonly padding: number
  /** The width at which facts wrap. With 0, they are left out. */
  readonly factWidth: number
  readonly nameWidth: number
  /** Whether the kinds of parts and wires are spelled out. */
  readonly namesKinds: boolean
  readonly hasLabels: boolean
  readonly penalty: number
}

export const DETAILS: readonly Detail[] = [
  { bar: 10, padding: 1, factWidth: 16, nameWidth: 40, namesKinds: true, hasLabels: true, penalty: 0 },
  { bar: 6, padding: 1, factWidth: 12, nameWidth: 28, namesKinds: true, hasLabels: true, penalty: 1 },
  { bar: 5, padding: 1, factWidth: 12, nameWidth: 28, namesKinds: false, hasLabels: true, penalty: 2 },
  { bar: 4, padding: 1, factWidth: 8, nameWidth: 18, namesKinds: false, hasLabels: true, penalty: 4 },
  { bar: 4, padding: 0, factWidth: 7, nameWidth: 18, namesKinds: false, hasLabels: true, penalty: 9 },
  { bar: 4, padding: 1, factWidth: 8, nameWidth: 16, namesKinds: false, hasLabels: false, penalty: 10 },
  { bar: 3, padding: 0, factWidth: 7, nameWidth: 16, namesKinds: false, hasLabels: false, penalty: 12 },
  { bar: 3, padding: 0, factWidth: 0, nameWidth: 12, namesKinds: false, hasLabels: false, penalty: 22 },
  { bar: 0, padding: 0, factWidth: 0, nameWidth: 12, namesKinds: false, hasLabels: false, penalty: 30 },
  { bar: 0, padding: 0, factWidth: 0, nameWidth: 8, namesKinds: false, hasLabels: false, penalty: 45 },
]
