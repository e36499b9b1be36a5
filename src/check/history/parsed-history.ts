import type { Json } from '../../kernel/json.ts'
import type { History } from '../../kernel/operation.ts'
import type { ParserIgnoredEntryCounts } from '../ignored-counts.ts'
import type { ObjectModelName } from '../model.ts'

/** A history, with what else the parser learned from its file. */
export interface ParsedHistory {
  readonly history: History
  readonly format: 'netsplit' | 'jepsen-log' | 'jepsen-txt' | 'jepsen-edn' | 'jepsen-json'
  /**
   * Jepsen's formats are read without timestamps. A time is then a line number (`lines`), or the number of the entry
   * (`records`) if entries share a line.
   */
  readonly timeUnit: 'microseconds' | 'lines' | 'records'
  /** The type of object under test, such as a register or a mutex, if the file names it or its operations imply it. */
  readonly model?: ObjectModelName
  readonly ignored?: ParserIgnoredEntryCounts
  /**
   * `HistoryParsingOptions.initial`, escaped in the same way as the values in `history`. When this field is set, check
   * the history against this value instead of the option.
   *
   * The parser escapes values that would otherwise be confused. For example, the keyword `:a` and the string `":a"`
   * would be the same JSON string, so the string keeps its EDN quotes.
   */
  readonly initial?: Json
}

export interface HistoryParsingOptions {
  /**
   * Whether each recorded value is a tuple `[key value]`, as when Jepsen tests many independent keys at once
   * (`jepsen.independent`).
   */
  readonly independent?: boolean
  /** The value that the object under test starts with. The default depends on the type of object. */
  readonly initial?: Json
}
