/** Immutable, oldest first. Appending copies only the last chunk, so earlier states of a run are cheap to keep. */
export interface ChunkedList<Item> {
  readonly earlierChunks: ChunkedList<Item> | null
  readonly lastChunk: readonly Item[]
}

const CHUNK_LENGTH = 64

export const EMPTY_LIST: ChunkedList<never> = { earlierChunks: null, lastChunk: [] }

export const appendToList = <Item>(list: ChunkedList<Item>, item: Item): ChunkedList<Item> =>
  list.lastChunk.length < CHUNK_LENGTH
    ? { earlierChunks: list.earlierChunks, lastChunk: [...list.lastChunk, item] }
    : { earlierChunks: list, lastChunk: [item] }

export const listToArray = <Item>(list: ChunkedList<Item>): readonly Item[] => {
  const chunks: (readonly Item[])[] = []
  for (let at: ChunkedList<Item> | null = list; at !== null; at = at.earlierChunks) chunks.push(at.lastChunk)
  return chunks.length === 1 ? list.lastChunk : chunks.reverse().flat()
}
