export const noticesFor: (files: readonly string[]) => string
