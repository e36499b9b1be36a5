// This function is copied as source text into the realm, the `node:vm` context of an exercise's code.
// It changes that realm's globals, not the process's, and cannot use imports or module constants.

/**
 * Removes what the exercises' typings do not describe, so that a solution behaves alike on Node and on Bun. Temporal
 * reads the wall clock, and compiling WebAssembly takes wall-clock time, so both would make runs nondeterministic.
 */
export const removeUnsupportedBuiltIns = (): void => {
  const remove = (target: object, names: string): void => {
    for (const name of names.split(' ')) Reflect.deleteProperty(target, name)
  }
  remove(globalThis, 'AsyncDisposableStack DisposableStack Float16Array SuppressedError Temporal WebAssembly')
  remove(ArrayBuffer.prototype, 'detached transfer transferToFixedLength')
  remove(Atomics, 'pause')
  remove(DataView.prototype, 'getFloat16 setFloat16')
  remove(Date.prototype, 'toTemporalInstant')
  remove(Intl, 'DurationFormat')
  remove(Intl.Locale.prototype, 'firstDayOfWeek getCalendars getCollations getHourCycles getNumberingSystems')
  remove(Intl.Locale.prototype, 'getTextInfo getTimeZones getWeekInfo')
  remove(Iterator, 'concat')
  remove(JSON, 'isRawJSON rawJSON')
  for (const { prototype } of [Map, WeakMap]) remove(prototype, 'getOrInsert getOrInsertComputed')
  remove(Math, 'f16round sumPrecise')
  remove(RegExp, 'escape')
  remove(Uint8Array, 'fromBase64 fromHex')
  remove(Uint8Array.prototype, 'setFromBase64 setFromHex toBase64 toHex')
}
