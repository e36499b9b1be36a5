// The functions in this file are copied as source text into the realm, the `node:vm` context of an exercise's code.
// They change that realm's globals, not the process's, and cannot use imports or module constants.

import type { RealmHost } from './realm-host.ts'

export const installDomEventClasses = ({ define }: RealmHost): void => {
  type Listener = ((event: RealmEvent) => unknown) | { handleEvent(event: RealmEvent): unknown }
  class RealmEvent {
    readonly type: string
    target: unknown = null
    constructor(type: string) {
      this.type = type
    }
  }
  class RealmEventTarget {
    #entries: { readonly type: string; readonly listener: Listener; readonly once: boolean }[] = []
    addEventListener(type: string, listener: Listener, options?: { once?: boolean; signal?: AbortSignal }): void {
      const isRegistered = this.#entries.some(entry => entry.type === type && entry.listener === listener)
      if (isRegistered || !listener || options?.signal?.aborted) return
      this.#entries.push({ type, listener, once: options?.once ?? false })
      options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener))
    }
    removeEventListener(type: string, listener: Listener): void {
      this.#entries = this.#entries.filter(entry => entry.type !== type || entry.listener !== listener)
    }
    dispatchEvent(event: RealmEvent): boolean {
      event.target = this
      for (const entry of this.#entries.filter(({ type }) => type === event.type)) {
        const { type, listener, once } = entry
        if (!this.#entries.includes(entry)) continue
        if (once) this.removeEventListener(type, listener)
        try {
          if (typeof listener === 'function') listener.call(this, event)
          else listener.handleEvent(event)
        } catch (error) {
          // As in Node, a listener's error is reported as uncaught and does not reach the caller.
          void Promise.reject(error)
        }
      }
      return true
    }
  }
  class Exception extends Error {
    constructor(message = '', name = 'Error') {
      super(message)
      this.name = name
    }
  }
  define(globalThis, { Event: RealmEvent, EventTarget: RealmEventTarget, DOMException: Exception })
}

/** Call `installDomEventClasses` first. */
export const installAbortController = ({ currentRuntime, define }: RealmHost): void => {
  const abort = (signal: Signal, reason: unknown = new DOMException('This operation was aborted', 'AbortError')) => {
    if (signal.aborted) return signal
    Object.assign(signal, { aborted: true, reason }).dispatchEvent(new Event('abort'))
    return signal
  }
  class Signal extends EventTarget {
    aborted = false
    reason: unknown
    onabort: ((event: Event) => unknown) | null = null
    constructor() {
      super()
      this.addEventListener('abort', event => this.onabort?.(event))
    }
    throwIfAborted(): void {
      if (this.aborted) throw this.reason
    }
    static abort(reason?: unknown): Signal {
      return abort(new Signal(), reason)
    }
    static timeout(ms: number): Signal {
      const signal = new Signal()
      // Created before the timer fires, so that its stack trace has the learner's line.
      const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError')
      currentRuntime().startTimer(ms, () => abort(signal, reason), /* repeats */ false)
      return signal
    }
    static any(sources: Iterable<Signal>): Signal {
      const signal = new Signal()
      for (const source of sources)
        if (source.aborted) abort(signal, source.reason)
        else source.addEventListener('abort', () => abort(signal, source.reason), { signal: signal as never })
      return signal
    }
  }
  class Controller {
    readonly signal = new Signal()
    abort(reason?: unknown): void {
      abort(this.signal, reason)
    }
  }
  define(globalThis, { AbortSignal: Signal, AbortController: Controller })
}
