import type { Finding } from '../finding.ts'

/** Immutable, oldest first. Appending copies only the last chunk, so earlier states of a run are cheap to keep. */
export interface FindingList {
  readonly earlierChunks: FindingList | null
  readonly lastChunk: readonly Finding[]
}

const CHUNK_LENGTH = 64

export const NO_FINDINGS: FindingList = { earlierChunks: null, lastChunk: [] }

export const appendFinding = (list: FindingList, finding: Finding): FindingList =>
  list.lastChunk.length < CHUNK_LENGTH
    ? { earlierChunks: list.earlierChunks, lastChunk: [...list.lastChunk, finding] }
    : { earlierChunks: list, lastChunk: [finding] }

export const findingsToArray = (list: FindingList): readonly Finding[] => {
  const chunks: (readonly Finding[])[] = []
  for (let at: FindingList | null = list; at !== null; at = at.earlierChunks) chunks.push(at.lastChunk)
  return chunks.length === 1 ? list.lastChunk : chunks.reverse().flat()
}
