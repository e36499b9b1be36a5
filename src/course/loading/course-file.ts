import * as z from 'zod'

const id = z.string().regex(/^[a-z0-9-]+$/, 'an id has lower-case letters, digits and dashes')

/**
 * The schema of `course.yaml`, which lists the tracks and the order of their lessons. Lessons can be reordered, because
 * saved progress is keyed by id. The `gallery` is a list of runs worth seeing, each of which plays the solution of one
 * goal.
 */
export const courseSchema = z.strictObject({
  gallery: z
    .array(z.strictObject({ id, title: z.string().min(1), about: z.string().min(1), lesson: z.string(), goal: id }))
    .default([]),
  tracks: z
    .array(
      z.strictObject({
        id,
        title: z.string().min(1),
        about: z.string().min(1).optional(),
        lessons: z.array(id).min(1),
      }),
    )
    .default([]),
})

/** The parsed contents of `course.yaml`. */
export type CourseDefinition = z.infer<typeof courseSchema>

/** The full id, `track/lesson`, of each lesson that `course.yaml` lists, in order. */
export const listedLessonIds = ({ tracks }: Pick<CourseDefinition, 'tracks'>): readonly string[] =>
  tracks.flatMap(track => track.lessons.map(name => `${track.id}/${name}`))
