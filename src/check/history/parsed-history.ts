import type { Json } from '../../kernel/json.ts'
import type { History } from '../../kernel/operation.ts'
import type { ParserIgnoredCounts } from '../ignored-counts.ts'
import type { ObjectModelName } from '../model.ts'

/** A history, with what else the parser learned from its file. */
export interface ParsedHistory {
  readonly history: History
  readonly format: 'netsplit' | 'jepsen-log' | 'jepsen-txt' | 'jepsen-edn' | 'jepsen-json'
  /** In Jepsen's formats, an operation's time is just the number of its line, or of its entry (`records`). */
  readonly timeUnit: 'microseconds' | 'lines' | 'records'
  /** The type of object under test, such as a register or a mutex, if the file names it or its operations imply it. */
  readonly model?: ObjectModelName
  readonly ignored?: ParserIgnoredCounts
  /**
   * `--initial`, encoded like the file's values so that a read of it still compares equal. Set only if
   * `InjectiveEdnConverter` had to re-encode values to keep them distinct, such as `:a` and `":a"`.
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
