import type { Json } from '../../kernel/json.ts'
import type { History } from '../../kernel/operation.ts'
import type { IgnoredByParserCounts } from '../ignored-counts.ts'
import type { ModelName } from '../model.ts'

export interface ParsedHistory {
  readonly history: History
  readonly format: 'netsplit' | 'jepsen-log' | 'jepsen-txt' | 'jepsen-edn' | 'jepsen-json'
  /** The unit of the operations' times. In Jepsen's formats, a time is just the number of a line or of a record. */
  readonly times: 'microseconds' | 'lines' | 'records'
  /** The type of object under test, such as a register or a mutex, if the file names it or its operations imply it. */
  readonly model?: ModelName
  readonly skipped?: IgnoredByParserCounts
  /**
   * The user's `--initial` value, converted like the values in the file so that the two can be compared. Present only
   * if some of those had to be kept as EDN source text to stay distinct, as `:a` and `":a"` do.
   */
  readonly initial?: Json
}

export interface ReadHistoryOptions {
  /** Values are Jepsen's independent tuples `[key value]`. */
  readonly independent?: boolean
  /** The initial value (default: the model's). */
  readonly initial?: Json
}
