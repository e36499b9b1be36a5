import type { Fact } from './view.ts'

/** `suffix` follows the number, such as the unit in `25%` or the `/4` in `3/4`. */
export const numberFact = (label: string, amount: number, suffix = ''): Fact => ({
  label,
  value: `${amount}${suffix}`,
  amount,
})

/** `Fact.amount` is rounded like the text, so that code reads the same number as the learner sees. */
export const decimalFact = (label: string, exact: number, decimals: number, suffix = ''): Fact => {
  const rounded = exact.toFixed(decimals)
  return { label, value: rounded + suffix, amount: Number(rounded) }
}

/** A number at the start of the text becomes `Fact.amount`, so that labs can measure it. */
export const textFact = (label: string, value: string): Fact => {
  const amount = Number.parseFloat(value)
  return Number.isNaN(amount) ? { label, value } : { label, value, amount }
}
