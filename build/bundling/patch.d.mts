import type { Plugin } from 'esbuild'

export interface Patch {
  readonly name: string
  readonly edits: readonly {
    readonly package: { readonly name: string; readonly version: string }
    readonly file: string
    /** Without replacements, the edit only checks the file's presence and version. */
    readonly replace?: readonly (readonly [before: string, after: string])[]
  }[]
  /** Resolves matching imports to another file, or as usual where `to` returns undefined. */
  readonly redirect?: { readonly imports: RegExp; readonly to: (importer: string) => string | undefined }
}

export const patching: (patches: readonly Patch[]) => Plugin
