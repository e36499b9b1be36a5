import type { Json } from '../../kernel/json.ts'
import type { History } from '../../kernel/operation.ts'
import type { ParserIgnoredEntryCounts } from '../ignored-counts.ts'
import type { ObjectModelName } from '../model.ts'
import type { Specification } from '../specification.ts'

export interface HistoryWarning {
  readonly line: number
  readonly text: string
}

export interface ParsedHistory {
  readonly history: History
  readonly format: 'netsplit' | 'jepsen-log' | 'jepsen-txt' | 'jepsen-edn' | 'jepsen-json'
  /** In Jepsen's formats a time is a line number, or an entry's position (`records`) if several share a line. */
  readonly timeUnit: 'microseconds' | 'lines' | 'records'
  /** Set if the file names the model or its operations imply it. */
  readonly model?: ObjectModelName
  /** What a file in netsplit's own format says about the store, besides the model. */
  readonly store?: Omit<Specification, 'model'>
  readonly ignored?: ParserIgnoredEntryCounts
  readonly warnings?: readonly HistoryWarning[]
  /** `HistoryParsingOptions.initial`, encoded like the values in `history`. If set, use it in place of that option. */
  readonly initial?: Json
}

export interface HistoryParsingOptions {
  /** Whether each value is a tuple `[key value]`, as `jepsen.independent` records them. */
  readonly independent?: boolean
  /** The default depends on the object model. */
  readonly initial?: Json
}
