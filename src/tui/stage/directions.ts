import type { Point } from './free-space.ts'

/** Directions are numbered clockwise, so `direction ^ 2` is the opposite one. */
export const [UP, RIGHT, DOWN, LEFT] = [0, 1, 2, 3] as const

/** The direction of a step from a cell to its neighbour. */
export const directionOf = (from: Point, to: Point): number =>
  to.x > from.x ? RIGHT : to.x < from.x ? LEFT : to.y > from.y ? DOWN : UP

/** A direction's bit in a direction mask, which is the set of directions in which lines leave a cell. */
export const directionBit = (direction: number): number => 1 << direction

/** The direction masks of a cell that a straight line runs through. */
export const VERTICAL_MASK: number = directionBit(UP) | directionBit(DOWN)
export const HORIZONTAL_MASK: number = directionBit(LEFT) | directionBit(RIGHT)

/** The direction mask of a path's cell. `index` must not be the first or last, which have only one neighbour. */
export const directionMaskAt = (path: readonly Point[], index: number): number =>
  directionBit(directionOf(path[index]!, path[index - 1]!)) | directionBit(directionOf(path[index]!, path[index + 1]!))

/** Box-drawing characters, indexed by direction mask. */
export const SOLID_LINE_GLYPHS = ' │─╰││╭├─╯─┴╮┤┬┼'
export const DASHED_LINE_GLYPHS = ' ╎╌╰╎╎╭├╌╯╌┴╮┤┬┼'
