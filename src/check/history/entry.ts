import { type Edn, untagged } from './edn.ts'
import { nameOf } from './edn-json.ts'

/** A call or a completion as Jepsen recorded it. The reader of each form produces these and interprets nothing. */
export interface Entry {
  readonly line: number
  readonly process: Edn
  readonly type: string
  readonly f: string
  readonly key?: Edn | undefined
  readonly value?: Edn | undefined
  readonly error?: string | undefined
}

/** A word of Jepsen's vocabulary. JSON exports spell `:ok` as "ok" or ":ok". */
export const wordOf = (value: Edn): string => nameOf(value).replace(/^:/, '')

/** Whether a process is the one that injects faults. */
export const isNemesis = (process: Edn): boolean => wordOf(process) === 'nemesis'

/** Whether a value is present and not nil. */
export const isGiven = (value: Edn | undefined): value is Edn => value !== undefined && value.is !== 'nil'

/** The items of a list or vector; undefined for any other value. */
export const itemsOf = (value: Edn | undefined): readonly Edn[] | undefined => {
  const bare = value && untagged(value)
  return bare?.is === 'list' ? bare.items : undefined
}
