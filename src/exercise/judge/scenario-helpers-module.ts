import { readFileSync } from 'node:fs'
import type { CompiledModule, Realm } from '../code/realm.ts'

const FILE = 'netsplit-days.ts'

/**
 * Creates the module of helpers for generating scenarios. It is compiled only if an exercise's judge.ts imports
 * './netsplit-days'. ("Day" is the exercise API's word for a scenario: one day in the life of the system.)
 */
export const createScenarioHelpersModule = (realm: Realm): CompiledModule => ({
  file: FILE,
  evaluate: () => {
    const text = readFileSync(new URL(`../lessons/exercises/${FILE}`, import.meta.url), 'utf8')
    return realm.loadExerciseFile({ file: FILE, text }).evaluate()
  },
})
