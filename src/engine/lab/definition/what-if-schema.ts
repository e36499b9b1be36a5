import * as z from 'zod'
import type { DeepReadonly } from './deep-readonly.ts'

const text = z.string().min(1)

const questionSchema = z.strictObject({
  ask: text.describe('The question, of at most 50 characters: `What if n5 crashes too?`'),
  change: text.describe('The change, as `--what-if` takes it: `crash(n5)@450`.'),
  why: text.exactOptional().describe('The reason for what happens.'),
  truth: text
    .exactOptional()
    .describe('A condition that holds at the end of the changed run, and tests the mechanism that `why` names.'),
})

export const questionListSchema = z.array(questionSchema).min(1).max(9, 'a page has at most nine questions')

export const questionsOfTaskSchema = z
  .union([questionSchema, questionListSchema], { error: 'write a list of {ask, change, why, truth}' })
  .exactOptional()
  .describe('[What-if questions](goals.md#questions) for the page that has this task.')

const optional = (description: string) => text.exactOptional().describe(description)

const kinds = {
  answer: optional('What these requests got: `bob.read` gives the value, "refused" or "no answer".'),
  served: optional('How many of these requests succeeded: `buyers` gives "3 of 20".'),
  wait: optional('The longest wait of these requests: `alice.write`.'),
  who: optional('Those of `of` for which this condition holds: `"* is leader"`.'),
  howMany: optional('Like `who`, but it gives "3 of 5".'),
  stored: optional('The value of this key on the live replicas among `of`.'),
  time: optional('When this condition first holds.'),
  duration: optional('For how long this condition holds in all.'),
  count: optional('At how many events this condition holds: `sent request to bank`.'),
  peak: optional('The highest value of this measure: `fact queue of shop`.'),
  prediction: optional('The right option of the prediction with this id, which must be `exact`.'),
}

const wording = z.union([
  text,
  z.strictObject({
    text: text.describe('The text, with the placeholders of a label, or `{value}`.'),
    when: optional('The condition under which it applies (default: always).'),
  }),
])

export const resultSchema = z.strictObject({
  say: text.describe("Its name, in the story's words: `Alice pays`."),
  on: z.array(text).min(1).exactOptional().describe('The ids of its pages (default: all, and the sandbox).'),
  is: z
    .union([...wording.options, z.array(wording).min(1)], { error: 'write a string, {text, when}, or a list of these' })
    .exactOptional()
    .describe('Its text. Of a list, the first entry that applies is shown.'),
  ...kinds,
  of: optional('The nodes for `who`, `howMany` and `stored`.'),
  since: optional('`time` counts from the moment at which this condition first holds.'),
  atMs: z.number().positive().exactOptional().describe('When it is read (default: once the run has settled).'),
  outlivesCrash: z
    .boolean()
    .exactOptional()
    .describe('Whether a dead machine is read as it was just before its crash.'),
})

export type ResultKind = keyof typeof kinds
export type ResultDefinition = DeepReadonly<z.infer<typeof resultSchema>>
export type WhatIfDefinition = DeepReadonly<z.infer<typeof questionSchema>>
