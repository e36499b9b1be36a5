import { inspect, types } from 'node:util'
import { createContext, runInContext, Script } from 'node:vm'
import type { Data } from '../../../lessons/exercises/netsplit.d.ts'
import type { TextFile } from '../../course/lesson/parse-lesson.ts'
import { lookup } from '../../kernel/lookup.ts'
import { compile } from './compile.ts'
import { type Ambient, INSTALLERS, REPLACEMENTS } from './globals.ts'
import { Meter } from './meter.ts'
import { excerpt, type Place, UnusableCode } from './slip.ts'

/** A compiled file. Every evaluation has its own variables and its own `globalThis`. */
export interface Module {
  readonly file: string
  evaluate(): Data
}

/** Evaluated inside the realm. A promise reaction is queued in the realm of its callback, so callbacks have to be made there. */
const natives = () => ({
  Promise,
  Error,
  parse: JSON.parse,
  globals: Object.freeze(Object.getOwnPropertyNames(globalThis).filter(name => !/^(eval|globalThis)$/.test(name))),
  adopt:
    <Values extends unknown[], Result>(action: (...values: Values) => Result) =>
    (...values: Values): Result =>
      action(...values),
  settle: async (action: () => unknown, done: (result: unknown) => void, failed: (error: unknown) => void) => {
    try {
      done(await action())
    } catch (error) {
      failed(error)
    }
  },
})

const NOTHING = new Script('')

/**
 * The JavaScript context in which the code of an exercise runs. It has its own microtask queue, which `drain` empties at once, so async
 * code can react to an event of the synchronous simulator. It makes runs repeatable; it is not a security boundary.
 */
export class Realm {
  readonly meter: Meter
  readonly natives: ReturnType<typeof natives>
  /** The machine whose code is running. */
  ambient: Ambient | null = null
  readonly #context = createContext({}, { microtaskMode: 'afterEvaluate', codeGeneration: { strings: false } })
  readonly #files: string[] = []

  constructor(pulse: Int32Array) {
    this.meter = new Meter(pulse)
    const ambient = (): Ambient => {
      if (this.ambient === null) throw new Error('only machines have timers, clocks, Math.random and a console')
      return this.ambient
    }
    for (const install of INSTALLERS) runInContext(`(${install})`, this.#context)(ambient)
    this.natives = runInContext(`(${natives})()`, this.#context)
  }

  /** Compiles a file without running it. Throws UnusableCode. */
  load(source: TextFile, isSolution: boolean, imports: Readonly<Record<string, Module>> = {}): Module {
    const { file } = source
    const code = compile(source, Object.keys(imports))
    const filename = `exercise-file-${this.#files.push(file) - 1}`
    // Looking up a global of a context is slow, so they become constants.
    const names = this.natives.globals.join()
    const wrapped = `(all => { const {${names}} = all; return [{${names}}, (__meter, module, exports, require, globalThis, global) => function () {${code}\n}] })(this)`
    try {
      const [globals, bind] = runInContext(wrapped, this.#context, { filename })
      const probes = this.meter.probesFor(file, isSolution)
      const require = (name: string): unknown => lookup(imports, name)?.evaluate() ?? {}
      const evaluate = (): Data => {
        const module = { exports: {} }
        const own = Object.create(globals)
        bind(probes, module, module.exports, require, own, own)()
        return module.exports
      }
      return { file, evaluate }
    } catch (error) {
      throw new UnusableCode({ ...this.placeOf(error, file), text: errorText(error) })
    }
  }

  drain(): void {
    NOTHING.runInContext(this.#context)
  }

  /** The innermost line of a loaded file in the stack of an error, or else `file` without a line. */
  placeOf(error: unknown, file: string): Place {
    const [, index, line] = /exercise-file-(\d+):(\d+)/.exec(types.isNativeError(error) ? `${error.stack}` : '') ?? []
    return { file: this.#files[Number(index)] ?? file, line: line === undefined ? null : Number(line) }
  }
}

/** A sentence about something that code has thrown. */
export const errorText = (error: unknown): string => {
  if (!types.isNativeError(error)) return `The code throws ${excerpt(inspect(error))}.`
  const missing = /^(?:globalThis\.)?(\w+) is not (?:defined|a function)$/.exec(error.message)?.[1] ?? ''
  const remedy = lookup(REPLACEMENTS, missing)
  if (remedy !== undefined) return `A simulated machine has no "${missing}"; ${remedy}.`
  return `The code throws ${excerpt(`${error.name}: ${error.message}`).replace(/\.$/, '')}.`
}
