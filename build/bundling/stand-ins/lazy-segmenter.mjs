import { isNarrowCodeUnit } from '../../../src/tui/terminal/width.ts'

const ESCAPE = 0x1b

/** Null if the text has a character that may form a cluster with its neighbours. */
const plainSegmentsOf = text => {
  const segments = []
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index)
    if (unit !== ESCAPE && !isNarrowCodeUnit(unit)) return null
    segments.push({ segment: text[index], index })
  }
  return Object.assign(segments, { containing: index => segments[index] })
}

/** Two of Ink's packages segment every text of a frame. A segmenter is slow to create and to use, and few texts need it. */
class LazySegmenter {
  #options
  #segmenter

  constructor(_locale, options) {
    this.#options = options
  }

  segment(text) {
    const plain = plainSegmentsOf(text)
    if (plain) return plain
    this.#segmenter ??= new globalThis.Intl.Segmenter(undefined, this.#options)
    return this.#segmenter.segment(text)
  }
}

// esbuild's `inject` replaces the global that has this name.
export { LazySegmenter as 'Intl.Segmenter' }
