// The types of an exercise's judge.ts. All times are true simulated milliseconds since the run began.
import type { Data } from './netsplit'

/** Draws from the seed of the run. */
export interface Random {
  /** An integer from `least` to `most`, inclusive. */
  int(least: number, most: number): number
  pick<Item>(items: readonly Item[]): Item
  /** True with this probability. */
  chance(probability: number): boolean
}

/** Something that a client sets out to do. It goes to the `world.on` handler of the machine `by`. */
export interface Request {
  by: string
  type: string
  body?: Data
  /** Default 0. */
  atMs?: number
  /** Shrinking never removes it. */
  keep?: boolean
}

/** A fault that waits for an opportunity, from `atMs` on. */
export interface Aimed {
  /** The probability at each opportunity (default 1). */
  chance?: number
  /** How often it strikes at most (default: no limit for messages, once for a crash or a pause). */
  times?: number
  /** Default: the exercise's `stormMs`. */
  untilMs?: number
  /** Only messages or notes of this type, or writes to this key. */
  type?: string
}

export interface MessageFault extends Aimed {
  kind: 'lose' | 'delay' | 'duplicate'
  /** Only messages with both ends among these machines. */
  between?: string[]
  from?: string[]
  to?: string[]
  /** True for answers and refusals only, false for everything else. */
  answers?: boolean
  /** How late the message or its copy is: a number, or a range to draw from (default 0 to 300). */
  byMs?: number | [number, number]
  /** Only with `when` or a nemesis: for how long it strikes. */
  forMs?: number
}

export interface MachineFault extends Aimed {
  kind: 'crash' | 'pause'
  machine: string
  /** Strikes just after the machine has done this, as soon as its code waits. Without it, the fault strikes at `atMs`. */
  after?: 'receive' | 'send' | 'answer' | 'write' | 'sync' | 'note'
  /** The time until it restarts or resumes (default: never). */
  forMs?: number
}

/**
 * Makes a fault wait for a note, from its `atMs` until the exercise's `stormMs`. Among its machines, '$0' is then the
 * one that the note is about, and '$1' and '$2' are the next ones that run the same code.
 */
export interface Trigger {
  note: string
  /** Faults with the same number strike together. A turn waits for its note only once the turn before has had its own. */
  turn: number
  /** The time from the note to the fault (default 0). */
  waitMs?: number
  /** Ends a cut, a crash or a pause when the next turn strikes, if `forMs` has not passed by then. */
  untilNextTurn?: boolean
}

export type Fault = { /** Default 0. */ atMs?: number; when?: Trigger } & (
  | MessageFault
  | MachineFault
  /** Cuts `machines` off `from` others (default: all other machines except clients), for `forMs` or for good. */
  | { kind: 'cut'; machines: string[]; from?: string[]; oneWay?: boolean; forMs?: number }
  /** Steps the clock behind `Date`. Timers and `performance.now` are not affected. */
  | { kind: 'clock'; machine: string; byMs: number }
  /** Each sync that the machine begins during `forMs` takes `byMs` longer. */
  | { kind: 'slow-disk'; machine: string; byMs: number; forMs: number }
  /** The exercise's own event. It goes to the `world.on` handlers of those `machines` that are up. The run lasts at least `forMs` longer. */
  | { kind: 'event'; machines: string[]; type: string; body?: Data; forMs?: number }
)

/** The plan of a run, as JSON. Shrinking removes requests and faults, so the rules must be fair to any subset of them. */
export interface Day {
  setup?: Data
  requests: Request[]
  faults?: Fault[]
  /** Made once all requests and faults have been over for `settleMs`. Their `atMs` counts from then. They are never removed. */
  finalRequests?: Request[]
  /** When the day stops waiting for an unfinished request (default: the exercise's `limitMs`). */
  limitMs?: number
  /** How long it goes on after its last request and its last fault (default: the exercise's `settleMs`). */
  settleMs?: number
  /** Lets nemesis.ts add faults and requests while the run goes on. It gets this value as its second argument. */
  nemesis?: Data
  /** Lets the built-in nemesis decide when each of the `requests` is made. Those of one type keep their order. */
  steering?: Steering | undefined
}

export interface Steering {
  /**
   * Each strikes once, at a moment that the nemesis chooses, and lasts for its `forMs`. Faults of one kind take turns,
   * unless they name a different `machine` or are events of different types.
   */
  faults: Fault[]
  /** The longest time for which the nemesis waits in one go, unless it waits for a fault to end. */
  maxGapMs: number
  /** Its first move after this time is its last. */
  untilMs: number
}

export interface Message {
  kind: 'call' | 'send' | 'answer' | 'refusal'
  from: string
  to: string
  /** An answer has the type of its call. */
  type: string
  readonly body: Data
  /** The size of its type and its JSON body. */
  bytes: number
  atMs: number
  /** Null if it was never handled. */
  receivedMs: number | null
}

/** A call as its caller saw it. */
export interface Call {
  from: string
  to: string
  type: string
  readonly body: Data
  atMs: number
  endMs: number | null
  /** `open` if the caller crashed or the run ended first. */
  outcome: 'ok' | 'refused' | 'timeout' | 'open'
  /** For a refusal, `{ code, details }`. */
  readonly answer: Data
}

export interface Note {
  by: string
  type: string
  data: Data
  atMs: number
}

/** How a rule was broken, and when (default: at the end). The story stops there. */
export interface Breach {
  text: string
  atMs?: number | null
  /** When the events that `text` is about happened, the most telling first. A folded story keeps them in view. */
  evidenceMs?: (number | null | undefined)[]
}

/** A call as an operation on a register (`read`, `write`), a counter or a set (`read`, `add`), or a `kv` store of strings. */
export interface Access {
  call: Pick<Call, 'from' | 'atMs' | 'endMs' | 'outcome'>
  kind: 'read' | 'write' | 'add' | 'get' | 'put' | 'append'
  key?: string
  /** What was read, written or added. */
  value: Data
}

/** What was observed in a run. Every list is in order of time. */
export interface Run {
  setup: Data
  endMs: number
  /** The requests that began. `result` is what the handler returned; `endMs` is null if it never did. */
  requests: (Request & { atMs: number; endMs: number | null; result: Data })[]
  calls: Call[]
  /**
   * The same calls, with the answers that their callers never heard: if an answer was sent but was lost or came too
   * late, the call has that outcome and answer, and `endMs` is when it was sent. Rules of safety should read these.
   */
  readonly served: Call[]
  /** What the machines sent, without the network's duplicates. */
  messages: Message[]
  notes: Note[]
  /** One entry each time a fault struck. `endMs` is Infinity for a permanent one. */
  faults: (Fault & { atMs: number; endMs: number })[]
  /** Runs the linearizability checker. A refused call must have no effect; an unanswered one may take effect at any later time. */
  linearizable(
    accesses: Access[],
    options?: { model?: 'register' | 'counter' | 'set' | 'kv'; initial?: Data },
  ): Breach | undefined
}

/** A function for each rule of exercise.yaml. It returns nothing if the rule holds. */
export type Rules = Record<string, (run: Run) => Breach | undefined>

/** What `export function watch(tools)` is given, once for each run. All of it concerns the machine that is being observed. */
export interface WatchTools {
  /**
   * Records a fact for the rules, the story and the faults that wait for one. It points to the last line that changed
   * `field` in this event or, with `removal`, to the first that removed or replaced one of its items.
   */
  note(type: string, data?: Data, field?: string, change?: 'last' | 'removal'): void
  /** Ends the run because a rule is broken. `item`, counted from 1, is marked in the panel. */
  breach(rule: string, text: string, place?: { field?: string; item?: number }): void
  /** Ends the run because the state is missing or malformed. */
  complain(sentence: string): never
}

/** What `watch` returns. */
export interface Watcher {
  /** Called after every event of a machine that runs the solution, with the live result of its `inspect` callback, or undefined. */
  observe(machine: string, state: Data): void
  crashed?(machine: string): void
}

/** What a nemesis yields. The run goes on for `ms`, or until the condition holds, which is checked after every note. */
export interface Wait {
  ms: number
  until?: () => boolean
}

/**
 * The first argument of the generator function that nemesis.ts exports by default. A run is shown and shrunk as the
 * plain list of what the nemesis did, so the rules must be fair to any subset of that too.
 */
export interface Nemesis {
  random: Random
  now(): number
  /** What `watch` last saw of each machine that is up. */
  readonly states: Readonly<Record<string, Data>>
  readonly notes: readonly Note[]
  readonly requests: Readonly<Run['requests']>
  /**
   * Draws one of the options, in proportion to its weight. `state` is an abstract description of the moment. The judge
   * lowers the weight of an option that, from this state, has led earlier runs only to states that it knew.
   */
  choose<Option extends string>(state: string, weights: Record<Option, number>): Option
  /** Starts a fault, and returns a function that ends it. A slow disk lasts for its `forMs` in any case. */
  strike(fault: Fault): () => void
  request(request: Request): void
  /** The messages that were sent to the machine so far, except over a cut link. */
  sentTo(machine: string): Message[]
  /** Makes one of them arrive within a millisecond: late if it was lost, and otherwise as a duplicate. */
  redeliver(message: Message): void
}
