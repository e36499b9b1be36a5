/**
 * The only released lesson that has since been removed from the course. Its lab still ships, because users' shell
 * scripts may pass its name to `netsplit run`, with commands that press its keyboard keys.
 */
export const RETIRED_LESSON = 'start/how-to-use-the-lab'

/**
 * The lesson that replaced the removed `RETIRED_LESSON`. A learner who started or finished the old lesson has that
 * status in this one.
 */
export const RETIRED_LESSON_SUCCESSOR = 'start/one-click'
