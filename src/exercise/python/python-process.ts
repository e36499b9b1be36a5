import { fileURLToPath } from 'node:url'
import { lookup } from '../../kernel/lookup.ts'
import { RunawayCodeError, sanitizeAndTruncate, UnusableCodeError } from '../code/code-error.ts'
import { HANG_MESSAGE, MAX_JUDGE_MEMORY_MB, OUT_OF_MEMORY_MESSAGE } from '../process/limits.ts'
import { type BlockingChild, SilentChildError, spawnBlockingChild } from './blocking-child.ts'
import { findPython } from './find-python.ts'
import type { EventReply, EventRequest, LoadReply, LoadRequest } from './wire-format.ts'

/** No installed packages (-S), no modules of the current folder (-P), and no cache files (-B). */
const FLAGS = ['-S', '-P', '-B', '-X', 'utf8']
const MAIN = `import sys; sys.path.append(sys.argv[1]); from runtime.serve import serve; serve(${MAX_JUDGE_MEMORY_MB})`

const RUNAWAY_MESSAGES = {
  hang: HANG_MESSAGE,
  memory: OUT_OF_MEMORY_MESSAGE,
  blocked: 'The code blocks the whole machine; wait only with "await", and use the queues and locks of asyncio.',
}

/** Python ends with a line of JSON, or with the stack that it prints when the kernel's limit of CPU time strikes. */
const parseLastWords = (output: string): { readonly reason: string; readonly line: number | null } => {
  const [json] = /^\{"reason".*\}$/m.exec(output) ?? []
  if (json !== undefined) return JSON.parse(json)
  const line = Number(/"<solution>", line (\d+)/.exec(output)?.[1]) || null
  if (output.includes('most recent call first')) return { reason: 'hang', line }
  return { reason: output.trim().split('\n').at(-1) || 'it gave no reason', line }
}

/** The installed Python, running `runtime/`. */
export class PythonProcess {
  /** Why the process has ended, unless it was stopped. */
  failure: UnusableCodeError | null = null
  readonly #child: BlockingChild

  /** Throws UnusableCodeError, citing `file`, if there is no suitable Python. */
  constructor(file: string) {
    const python = findPython()
    if ('problem' in python) throw new UnusableCodeError({ file, line: null, text: python.problem })
    const inherited = Object.entries(process.env).filter(([name]) => !/^PYTHON/i.test(name))
    this.#child = spawnBlockingChild({
      executable: python.executable,
      args: [...FLAGS, '-c', MAIN, fileURLToPath(new URL('python', import.meta.url))],
      // The hash seed decides the order of a set of strings.
      env: { ...Object.fromEntries(inherited), PYTHONHASHSEED: '0', TZ: 'UTC' },
    })
  }

  /** Throws `failure`, citing `file`, if the process ends instead of answering. */
  ask(request: LoadRequest, file: string): LoadReply
  ask(request: EventRequest, file: string): EventReply
  ask(request: LoadRequest | EventRequest, file: string): LoadReply | EventReply {
    if (this.failure !== null) throw this.failure
    this.#child.write(`${JSON.stringify(request)}\n`)
    let output = ''
    try {
      for (let chunk = this.#child.read(); chunk !== ''; chunk = this.#child.read()) {
        output += chunk
        // Every reply is an array. Anything else is Python's last words, which are read until it exits.
        if (chunk.endsWith(']\n') && output.startsWith('[')) return JSON.parse(output)
      }
    } catch (error) {
      this.#fail(error instanceof SilentChildError ? 'hang' : `${error}`, file, null)
    }
    const { reason, line } = parseLastWords(output)
    return this.#fail(reason, file, line)
  }

  stop(): void {
    if (this.failure === null) this.#child.kill()
  }

  #fail(reason: string, file: string, line: number | null): never {
    this.stop()
    const text = lookup(RUNAWAY_MESSAGES, reason)
    const stopped = `Python stopped without a verdict (${sanitizeAndTruncate(reason)}); try again.`
    this.failure = text
      ? new RunawayCodeError({ file, line, text })
      : new UnusableCodeError({ file, line, text: stopped })
    throw this.failure
  }
}
