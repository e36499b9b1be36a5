import type { TintedText } from '../label.ts'

/** Lines of text, such as a caption, a legend or a diagram made of characters. */
export interface TextShape {
  readonly kind: 'text'
  readonly lines: readonly (readonly TintedText[])[]
  /** For a diagram made of characters: what a screen reader gets instead. Setting it also turns wrapping off. */
  readonly alt?: string
}
