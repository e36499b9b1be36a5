/**
 * For user-supplied names, with which `table[name]` could find inherited properties such as `constructor`. State has to
 * be JSON, so a table cannot be a `Map`.
 */
export const lookup = <Entry>(table: { readonly [name: string]: Entry }, name: string): Entry | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined
