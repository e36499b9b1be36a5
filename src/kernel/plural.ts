/** A count with its noun: `1 goal`, `2 goals`. Pass `plural` if adding an s does not make it. */
export const formatCount = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : plural}`
