export const sum = (numbers: Iterable<number>): number => {
  let total = 0
  for (const value of numbers) total += value
  return total
}

export const mean = (numbers: readonly number[]): number => sum(numbers) / numbers.length
