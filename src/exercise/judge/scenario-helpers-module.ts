import { readFileSync } from 'node:fs'
import type { CompiledModule, Realm } from '../code/realm.ts'

const FILE = 'netsplit-days.ts'

/**
 * Creates the module of helpers for generating scenarios, which a judge.ts may import as './netsplit-days'. The module
 * is compiled only when it is imported.
 */
export const createScenarioHelpersModule = (realm: Realm): CompiledModule => ({
  file: FILE,
  evaluate: () => {
    const text = readFileSync(new URL(`../lessons/exercises/${FILE}`, import.meta.url), 'utf8')
    return realm.load({ file: FILE, text }, false).evaluate()
  },
})
