import * as z from 'zod'
import type { DeepReadonly } from './deep-readonly.ts'

const text = z.string().min(1)

const MAX_WHY_WORDS = 35

const questionSchema = z.strictObject({
  ask: text.describe('The question, of at most 50 characters: `What if n5 crashes too?`'),
  change: text.describe('The change, as `--what-if` takes it: `crash(n5)@450`.'),
  why: text
    .refine(why => why.trim().split(/\s+/).length <= MAX_WHY_WORDS, `keep the reason to ${MAX_WHY_WORDS} words`)
    .exactOptional()
    .describe(`The reason for what happens, in at most ${MAX_WHY_WORDS} words.`),
  truth: text
    .exactOptional()
    .describe('A condition that holds at the end of the changed run, and tests the mechanism that `why` names.'),
})

export const questionListSchema = z.array(questionSchema).min(1).max(9, 'a page has at most nine questions')

export const questionsOfTaskSchema = z
  .union([questionSchema, questionListSchema], { error: 'write a list of {ask, change, why, truth}' })
  .exactOptional()
  .describe('[What-if questions](writing-what-ifs.md#questions) for the page that has this task.')

export type WhatIfDefinition = DeepReadonly<z.infer<typeof questionSchema>>
