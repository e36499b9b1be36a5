/** The default case of an exhaustive switch. It fails to compile when a member of the union is not handled. */
export const assertNever = (value: never): never => {
  throw new Error(`unexpected case: ${JSON.stringify(value)}`)
}
