import * as z from 'zod'
import type { Json } from '#/engine/kernel/json.ts'
import type { DeepReadonly } from '#/engine/lab/definition/deep-readonly.ts'
import type { DesignChange } from '../changing/apply-changes.ts'
import { aimedFaultSchema, daySchema, promiseSchema, stepPromiseSchema } from '../reading/demands-schema.ts'
import { designSchema, flag } from '../reading/schema.ts'
import { offerSchema } from './open/offer-schema.ts'
import { type BoardSubject, MAX_ABOUT_LENGTH, type RowKind } from './open/subject.ts'

const json: z.ZodType<Json> = z.json()
const text = z.string().trim().min(1)
const word = z.string().regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'write one word of lower-case letters, digits and dashes')

const value = z.strictObject({
  id: z.union([word, z.int().min(0).transform(String)]).describe('One word, for the screen and for `--set`.'),
  label: text.max(9).exactOptional().describe('Its name on the screen, if that is not its id.'),
  about: text
    .max(MAX_ABOUT_LENGTH)
    .exactOptional()
    .describe("What this value does. While it is chosen, the board shows this in place of the decision's text."),
  set: z
    .record(text, json)
    .exactOptional()
    .describe(
      'Changes to the design, by path: `{parts.app.count: 2}`. In a path, a step goes by its name or its verb.',
    ),
  prepend: z.record(text, json).exactOptional().describe('Entries to put at the front of lists, by path.'),
  fixes: z
    .record(word, word)
    .exactOptional()
    .describe('Other decisions that this value leaves without effect, each with the value that the board then shows.'),
  price: z.number().min(0).exactOptional().describe('What it costs besides the machines that it adds (default 0).'),
  drawback: text
    .exactOptional()
    .describe('What a design gives up with this value. It is shown the first time that such a design passes.'),
  drawbackFrom: word
    .exactOptional()
    .describe('The id of the first round whose debrief may name the drawback, if it would give that round away.'),
})

const decision = z.strictObject({
  id: word.describe('Its name for `--set`.'),
  label: text.max(16).describe('Its name on the screen.'),
  about: text.max(MAX_ABOUT_LENGTH).describe('What it changes, without saying which value is right.'),
  onlyWith: text
    .exactOptional()
    .describe('A part that an earlier decision adds. Without that part, the values change nothing and cost nothing.'),
  values: z.array(value).min(2).max(5).describe('The first is what the learner starts with.'),
})

const promise = z.union([...promiseSchema.options, ...stepPromiseSchema.options])

const round = z.strictObject({
  id: word.describe('The name under which progress is saved.'),
  title: text.max(30).describe('Its name in the header.'),
  demand: text.max(MAX_ABOUT_LENGTH).describe('What is new in this round.'),
  budget: z.number().min(0).describe('The most that a design may cost.'),
  opens: z
    .array(word)
    .default([])
    .describe('The decisions that the learner may take from this round on. An open brief offers all from the start.'),
  settles: z
    .array(word)
    .default([])
    .describe('Earlier decisions that have been learnt. They leave the board, with the values of the known designs.'),
  days: z.array(daySchema).default([]).describe('Days to add to those of earlier rounds.'),
  promises: z.array(promise).default([]).describe('Promises to add to those of earlier rounds.'),
  aimed: z.array(aimedFaultSchema).default([]).describe('Aimed faults to add to those of earlier rounds.'),
  known: z.array(text).min(1).describe('Designs that pass, written as for `--set`. Tips lead towards them.'),
})

export const briefSchema = z.strictObject({
  title: text.max(30).describe('Its name in lists.'),
  about: text.describe('The product, in a few sentences.'),
  aliases: z.array(text).exactOptional().describe('Other names for the problem, by which the search finds it.'),
  minutes: z.int().min(1).describe('How long it takes.'),
  position: z.int().exactOptional().describe('Briefs are listed by this number (default 0), and then by name.'),
  design: designSchema.describe('The design that the decisions change.'),
  showsLoads: flag(
    'Whether the board shows how busy each part is (default true). Turn it off if no load decides anything.',
  ),
  served: z
    .record(word, z.number().min(0).max(100))
    .describe('The percentage of each kind of request that has to be served on every day.'),
  withinMs: z
    .record(word, z.number().min(1))
    .exactOptional()
    .describe('The time limits by request, on each day that has none of its own.'),
  timedTo: daySchema.shape.timedTo.describe('The steps that those time limits apply to, by request.'),
  decisions: z
    .array(decision)
    .min(1)
    .max(12)
    .exactOptional()
    .describe('What the learner can change, applied in this order. Without them, the brief is open.'),
  changes: offerSchema.exactOptional().describe('For an open brief: the values and prices of its changes.'),
  rounds: z.array(round).min(1).max(6).describe('The demands that a design has to meet, one round after the other.'),
})

type WrittenDecision = DeepReadonly<z.infer<typeof decision>>

export type Value = WrittenDecision['values'][number] & { readonly changes?: readonly DesignChange[] }

export interface Decision extends Omit<WrittenDecision, 'values'> {
  readonly values: readonly Value[]
  /** Where a generated decision stands on the board. Its values have `changes` instead of `set` and `prepend`. */
  readonly row?: { readonly subject: string; readonly kind: RowKind }
}

export interface Brief extends Omit<DeepReadonly<z.infer<typeof briefSchema>>, 'decisions' | 'changes'> {
  /** The name of its file. */
  readonly id: string
  readonly decisions: readonly Decision[]
  /** Only an open brief has them. They include the parts that a change can add. */
  readonly subjects?: readonly BoardSubject[]
}

export type Round = Brief['rounds'][number]
