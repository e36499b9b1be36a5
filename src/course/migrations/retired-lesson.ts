/** The only released lesson that has been removed. Its lab still ships, so that users' scripts keep working. */
export const RETIRED_LESSON_ID = 'start/how-to-use-the-lab'

/** This lesson counts as started or finished if the learner had started or finished the retired one. */
export const RETIRED_LESSON_SUCCESSOR = 'start/one-click'
