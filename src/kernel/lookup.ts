/**
 * The entry of a table whose names come from the user. State has to be JSON, so tables are plain objects, and `table[name]` would also find
 * what every object inherits, such as `constructor`.
 */
export const lookup = <Entry>(table: { readonly [name: string]: Entry }, name: string): Entry | undefined =>
  Object.hasOwn(table, name) ? table[name] : undefined
