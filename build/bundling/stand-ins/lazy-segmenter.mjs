/** Two of Ink's packages create a segmenter as they load, which is slow, although most frames need none. */
class LazySegmenter {
  #args
  #segmenter

  constructor(...args) {
    this.#args = args
  }

  segment(text) {
    this.#segmenter ??= new globalThis.Intl.Segmenter(...this.#args)
    return this.#segmenter.segment(text)
  }
}

// esbuild's `inject` replaces the global that has this name.
export { LazySegmenter as 'Intl.Segmenter' }
