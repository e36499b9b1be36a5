import * as z from 'zod'

const source = z.strictObject({
  cite: z.string().min(1).describe('Authors, title, place, year.'),
  says: z.string().min(1).optional().describe('What the lesson takes from it.'),
})

/** The front matter of a `lesson.md`. */
export const frontMatterSchema = z.strictObject({
  id: z
    .string()
    .regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'an id is the track, a slash and the lesson, as in cap/cp-or-ap')
    .describe('The track, a slash and the lesson, as the folders are called.'),
  title: z.string().min(1).describe('Its name in lists.'),
  minutes: z.number().int().min(1).max(30).describe('How long it takes.'),
  about: z.string().min(1).describe('What the learner will do, in one sentence that gives nothing away.'),
  recap: z.string().min(1).describe('The lesson in one sentence.'),
  teaches: z
    .array(z.string().min(1).max(90))
    .min(1)
    .max(4)
    .describe('One to four things that go on from "Afterwards you can".'),
  sources: z.array(source).min(1).describe('Where it can be read.'),
})

export type FrontMatter = z.infer<typeof frontMatterSchema>
