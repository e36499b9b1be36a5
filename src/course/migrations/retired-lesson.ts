/** The only released lesson that has been removed. Its lab still ships, so that users' scripts keep working. */
export const RETIRED_LESSON_ID = 'start/how-to-use-the-lab'

/** Counts as started or finished if the retired lesson was. */
export const RETIRED_LESSON_SUCCESSOR = 'start/one-click'
