import type { Patch } from './patch.mjs'

export const bundlingPatches: readonly Patch[]
export const patches: readonly Patch[]
