import * as z from 'zod'

const text = z.string().trim().min(1)

const sentence = text.max(300).optional()

const page = z.union([text, z.strictObject({ page: text, scene: sentence, closing: sentence })])

/**
 * The schema of `routes/NAME.yaml`.
 * - A stop is a lesson that the route visits.
 * - A stop's `remedy` says how to solve the problem that the stop demonstrates. It appears in the route's summary.
 * - A page's `scene` is an introduction that sets the scene above the page's text, and its `closing` is a remark below.
 *
 * The length limits make the titles fit a row of the home screen and the top row of a page.
 */
export const routeSchema = z.strictObject({
  title: text.max(23),
  about: text.max(400),
  minutes: z.int().min(1).max(600),
  stops: z
    .array(
      z.strictObject({ lesson: text, title: text.max(38).optional(), remedy: sentence, pages: z.array(page).min(1) }),
    )
    .min(1),
  questions: z
    .array(z.strictObject({ from: text, id: text }))
    .nullish()
    .transform(questions => questions ?? []),
  next: z.array(z.strictObject({ open: text, why: text.max(400) })).default([]),
})

/** A route as its YAML file states it. `readRoute` checks its references and turns it into a `Route`. */
export type RouteFile = z.infer<typeof routeSchema>
