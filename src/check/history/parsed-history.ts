import type { Json } from '../../kernel/json.ts'
import type { History } from '../../kernel/operation.ts'
import type { IgnoredByParserCounts } from '../ignored-counts.ts'
import type { ModelName } from '../model.ts'

/** A history parsed from a file, with the file's format and other metadata. */
export interface ParsedHistory {
  readonly history: History
  readonly format: 'netsplit' | 'jepsen-log' | 'jepsen-txt' | 'jepsen-edn' | 'jepsen-json'
  /**
   * The unit of the operations' times. For Jepsen's formats, a time is just a position in the file: the number of a
   * line or of a record.
   */
  readonly times: 'microseconds' | 'lines' | 'records'
  /** The type of object under test, such as a register or a mutex, if the file names it or its operations imply it. */
  readonly model?: ModelName
  readonly skipped?: IgnoredByParserCounts
  /**
   * The value to use instead of the user's `--initial` value. If the file has values that would be equal as JSON, such
   * as `:a` and `":a"`, they are kept as EDN source text, and the initial value must be converted in the same way.
   * Otherwise this is absent.
   */
  readonly initial?: Json
}

export interface ReadHistoryOptions {
  /** Values are Jepsen's independent tuples `[key value]`. */
  readonly independent?: boolean
  /** The initial value (default: the model's). */
  readonly initial?: Json
}
