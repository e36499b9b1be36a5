import { checkCausalInterruptibly } from '../../../src/engine/check/causal.ts'
import { checkSequentialInterruptibly } from '../../../src/engine/check/sequential.ts'
import { checkSessionGuaranteeInterruptibly } from '../../../src/engine/check/sessions.ts'
import { runToCompletion } from '../../../src/engine/kernel/sliced.ts'

const inOneGo =
  <Args extends unknown[], Result>(check: (...args: Args) => Generator<unknown, Result, void>) =>
  (...args: Args): Result =>
    runToCompletion(check(...args))

export const checkCausal = inOneGo(checkCausalInterruptibly)
export const checkSequential = inOneGo(checkSequentialInterruptibly)
export const checkSessionGuarantee = inOneGo(checkSessionGuaranteeInterruptibly)
