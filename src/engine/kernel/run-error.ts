/** A mistake in a lab that only a run reveals. */
export class RunError extends Error {
  readonly place: { readonly file: string; readonly line?: number | undefined }
  readonly sentence: string

  constructor(place: RunError['place'], sentence: string) {
    super(`${place.file}${place.line === undefined ? '' : `:${place.line}`}: ${sentence}`)
    this.name = 'RunError'
    this.place = place
    this.sentence = sentence
  }
}
