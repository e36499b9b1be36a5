import { joinWithOr } from '../kernel/join-words.ts'

export interface Prerequisite {
  /** Any node that runs this protocol can meet it (default: only the node itself). */
  readonly protocol?: string
  /** It has to differ from its default. */
  readonly option?: string
  readonly values?: readonly (string | true)[]
}

export const own = (option: string, ...values: readonly (string | true)[]): readonly Prerequisite[] => [
  { option, ...(values.length > 0 && { values }) },
]

export const on = (protocol: string, option: string, ...values: readonly (string | true)[]): readonly Prerequisite[] =>
  own(option, ...values).map(prerequisite => ({ ...prerequisite, protocol }))

export const anyNodeOf = (...protocols: readonly string[]): readonly Prerequisite[] =>
  protocols.map(protocol => ({ protocol }))

/** Completes "It does nothing without". `quote` marks what an author types. */
export const describePrerequisites = (
  prerequisites: readonly Prerequisite[],
  quote: (text: string) => string,
): string => {
  const settings = prerequisites.flatMap(({ protocol, option, values }) => {
    if (option === undefined) return []
    const setting = joinWithOr((values?.map(value => `${option}: ${value}`) ?? [option]).map(quote))
    return protocol === undefined ? setting : `${setting} on a ${protocol}`
  })
  const protocols = prerequisites.flatMap(({ protocol = '', option }) => (option === undefined ? protocol : []))
  return [...settings, ...(protocols.length > 0 ? [`a node that runs ${joinWithOr(protocols)}`] : [])].join(', or ')
}
