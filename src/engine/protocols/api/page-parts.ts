import { textListOption } from '../options.ts'

/** `needs` is the part whose reply says what to ask for. */
export type PagePart = { readonly name: string; readonly needs: string | null; status: 'missing' | 'asked' | 'here' }

const PART_PATTERN = /^(\S+)(?: after (\S+))?$/

export const parsePageParts = (texts: readonly string[]): PagePart[] =>
  texts.map(text => {
    const [, name = '', needs = null] = PART_PATTERN.exec(text) ?? []
    return { name, needs, status: 'missing' }
  })

/** A part can need only an earlier one, which rules out cycles. */
const isWellFormed = ({ name, needs }: PagePart, index: number, all: readonly PagePart[]): boolean => {
  const earlier = all.slice(0, index).map(part => part.name)
  return name !== '' && !earlier.includes(name) && (needs === null || earlier.includes(needs))
}

const texts = textListOption({
  doc: 'The resources that a page consists of, in place of `items`. Each takes one call. `prices after cart` can be asked for only once `cart` has arrived.',
})

export const pagePartsOption: typeof texts = {
  ...texts,
  expects: 'a list of different names, such as [cart, prices after cart], in which "after" names an earlier one',
  accepts: value => texts.accepts(value) && parsePageParts(value as string[]).every(isWellFormed),
}

export const unblockedParts = (parts: readonly PagePart[]): readonly PagePart[] =>
  parts.filter(
    ({ status, needs }) =>
      status === 'missing' && (needs === null || parts.some(part => part.name === needs && part.status === 'here')),
  )
