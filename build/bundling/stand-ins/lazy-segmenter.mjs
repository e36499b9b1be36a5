/** Escape sequences, Latin letters, punctuation, symbols, boxes and braille. None joins with its neighbours. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it begins an escape sequence
const PLAIN = /^[\x1b -\u02ff\u2010-\u20cf\u2100-\u2bff]*$/

/** Ink's packages segment every text of a frame. A segmenter is slow to create and to use, and few texts need one. */
class LazySegmenter {
  #segmenter

  segment(text) {
    if (PLAIN.test(text)) {
      const segments = text.split('').map((segment, index) => ({ segment, index }))
      return Object.assign(segments, { containing: index => segments[index] })
    }
    // Every caller wants graphemes, which is the default.
    this.#segmenter ??= new globalThis.Intl.Segmenter()
    return this.#segmenter.segment(text)
  }
}

// esbuild's `inject` replaces the global that has this name.
export { LazySegmenter as 'Intl.Segmenter' }
