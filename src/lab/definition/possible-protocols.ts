import type { AnyProtocol } from '../../kernel/protocol.ts'
import type { Lab } from './lab.ts'

/** The protocols that `role`, or else any role of the lab, can run: by default, or because a knob chooses them. */
export const possibleProtocols = (
  { roles, knobs }: Pick<Lab, 'roles' | 'knobs'>,
  role?: string,
): readonly AnyProtocol[] =>
  [roles, ...knobs.flatMap(({ values }) => values.map(({ protocolByRole }) => protocolByRole))]
    .flatMap(byRole => Object.entries(byRole))
    .flatMap(([name, { protocol }]) => (role === undefined || name === role ? protocol : []))
