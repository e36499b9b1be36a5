// The functions in this file are copied as source text into the realm, the `node:vm` context of an exercise's code.
// They change that realm's globals, not the process's, and cannot use imports or module constants.

import type { RealmHost } from './realm-host.ts'

export const installTextEncoding = (host: RealmHost): void => {
  // Replaces Node's errors, because `instanceof Error` is false for an error from outside the realm.
  const attempt = <Result>(action: () => Result, createError: () => Error): Result => {
    try {
      return action()
    } catch {
      throw createError()
    }
  }
  const invalidCharacterError = (): Error => new DOMException('Invalid character', 'InvalidCharacterError')
  class Encoder {
    readonly encoding = 'utf-8'
    encode(text: unknown = ''): Uint8Array {
      return new Uint8Array(host.Buffer.from(String(text)))
    }
  }
  class Decoder {
    readonly #decoder: InstanceType<RealmHost['TextDecoder']>
    constructor(label?: string, options?: { fatal?: boolean }) {
      const unsupportedError = (): Error => new RangeError(`The "${label}" encoding is not supported`)
      this.#decoder = attempt(() => new host.TextDecoder(label, options), unsupportedError)
    }
    get encoding(): string {
      return this.#decoder.encoding
    }
    decode(bytes?: Uint8Array, options?: { stream?: boolean }): string {
      const decodingError = (): Error => new TypeError(`The data is not valid ${this.encoding}`)
      return attempt(() => this.#decoder.decode(bytes, options), decodingError)
    }
  }
  host.define(globalThis, {
    TextEncoder: Encoder,
    TextDecoder: Decoder,
    atob: (text: string) => attempt(() => host.atob(text), invalidCharacterError),
    btoa: (text: string) => attempt(() => host.btoa(text), invalidCharacterError),
  })
}
