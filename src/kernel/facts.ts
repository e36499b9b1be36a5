import type { Fact } from './view.ts'

/**
 * Creates a labelled number for a node's card. `suffix` is shown after the number, such as the unit in `25%` or the
 * `/4` in `3/4`.
 */
export const numberFact = (label: string, amount: number, suffix = ''): Fact => ({
  label,
  value: `${amount}${suffix}`,
  amount,
})

/**
 * Creates a labelled number for a node's card, with a fixed number of decimals. `Fact.amount` is rounded like the text,
 * so that code reads the same number as the learner sees.
 */
export const decimalFact = (label: string, exact: number, decimals: number, suffix = ''): Fact => {
  const rounded = exact.toFixed(decimals)
  return { label, value: rounded + suffix, amount: Number(rounded) }
}

/**
 * Creates a labelled text for a node's card, such as a value that a client wrote. A number at the start of the text
 * becomes `Fact.amount`, so that labs can measure it.
 */
export const textFact = (label: string, value: string): Fact => {
  const amount = Number.parseFloat(value)
  return Number.isNaN(amount) ? { label, value } : { label, value, amount }
}
