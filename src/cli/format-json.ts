/** Indented JSON that ends with a newline, for a command's `--json`. */
export const formatJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`
