/**
 * The id of the only released lesson that has been removed from the course. Its lab still ships, so that users' shell
 * scripts that pass this id to `netsplit run` keep working.
 */
export const RETIRED_LESSON_ID = 'start/how-to-use-the-lab'

/**
 * The id of the lesson that replaces the removed introduction, `RETIRED_LESSON_ID`. If a learner started or finished
 * the removed lesson, its successor counts as started or finished too.
 */
export const RETIRED_LESSON_SUCCESSOR = 'start/one-click'
