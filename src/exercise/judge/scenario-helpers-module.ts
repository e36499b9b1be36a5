import { readFileSync } from 'node:fs'
import type { CompiledModule, Realm } from '../code/realm.ts'

const FILE = 'netsplit-days.ts'

/** Compiled only if a judge.ts imports it. "Day" is the exercise API's word for a scenario. */
export const createScenarioHelpersModule = (realm: Realm): CompiledModule => ({
  file: FILE,
  evaluate: () => {
    const text = readFileSync(new URL(`../lessons/exercises/${FILE}`, import.meta.url), 'utf8')
    return realm.loadExerciseFile({ file: FILE, text }).evaluate()
  },
})
