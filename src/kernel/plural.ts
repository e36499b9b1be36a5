/** A count with its noun: `1 goal`, `2 goals`. Pass `plural` if the noun is irregular. */
export const formatCount = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`
