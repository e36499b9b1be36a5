import { ContentError } from '../loading/content-error.ts'
import type { YamlFile } from '../loading/yaml-file.ts'

/** The keys and list indexes that lead to a value in a YAML file, such as `['goals', 0, 'when']`. */
export type YamlKeyPath = readonly PropertyKey[]

/** Tells the author what the migration did to one part of a legacy file, such as a goal. */
export interface MigrationNotice {
  /**
   * What happened to the goal, option or other part of the file:
   * - `dropped`: it needs a removed feature, so the file loads without it.
   * - `behaviour-changed`: it runs differently now.
   * - `display-changed`: it runs as before, but is shown differently or not at all.
   */
  readonly kind: 'dropped' | 'behaviour-changed' | 'display-changed'
  readonly line: number
  readonly message: string
}

/** Records what the migration does to a YAML file, so that notices and errors point at the author's lines. */
export class MigrationLog {
  readonly notices: MigrationNotice[] = []
  readonly #origins = new Map<string, YamlKeyPath>()
  readonly #original: YamlFile

  constructor(original: YamlFile) {
    this.#original = original
  }

  /** Records that the migration dropped or changed the value at `path` in the original file. */
  addNotice(kind: MigrationNotice['kind'], path: YamlKeyPath, message: string): void {
    this.notices.push({ kind, line: this.#original.locate(path).line, message })
  }

  /** Makes an error, without throwing it, that points at `path` in the original file. */
  error(path: YamlKeyPath, sentence: string): ContentError {
    return new ContentError(this.#original.locate(path), sentence)
  }

  /** Records that the value at `from` in the original is at `to` in the migrated file. */
  recordMove(from: YamlKeyPath, to: YamlKeyPath): void {
    this.#origins.set(to.join('\n'), from)
  }

  /**
   * Migrates a list, and records each new entry's original path for error messages. `migrate` turns one original entry
   * into any number of new entries.
   *
   * `listPath` is where the list is in the original file, and `newListPath` is where it goes in the migrated file.
   */
  migrateList<T, U>(
    listPath: YamlKeyPath,
    entries: readonly T[],
    migrate: (entry: T, entryPath: YamlKeyPath, newEntryPath: YamlKeyPath) => U[],
    newListPath = listPath,
  ): U[] {
    const result: U[] = []
    for (const [index, entry] of entries.entries())
      for (const migrated of migrate(entry, [...listPath, index], [...newListPath, result.length])) {
        this.recordMove([...listPath, index], [...newListPath, result.length])
        result.push(migrated)
      }
    return result
  }

  /**
   * Wraps the migrated `value` as a YamlFile whose `locate` returns positions in the original file. Fields that are
   * undefined are removed.
   */
  toMigratedFile(value: unknown): YamlFile {
    const locate: YamlFile['locate'] = path => this.#original.locate(this.#originOf(path))
    return { file: this.#original.file, value: JSON.parse(JSON.stringify(value)), locate }
  }

  #originOf(path: YamlKeyPath): YamlKeyPath {
    if (path.length === 0) return path
    return this.#origins.get(path.join('\n')) ?? [...this.#originOf(path.slice(0, -1)), ...path.slice(-1)]
  }
}
