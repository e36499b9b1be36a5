import { netsplit } from './session.ts'

/** The `comparison`, `remarks` and `story` of a what-if's JSON, as one text. */
export const compared = async (lesson, page, change) => {
  const { out } = await netsplit(['run', lesson, '--page', page, '--what-if', change, '--json'])
  const { comparison, remarks, story } = JSON.parse(out)
  return [
    ...comparison.map(({ label, before, after, differs }) => `${label}: ${before}${differs ? ` → ${after}` : ''}`),
    ...remarks,
    ...story.map(({ text }) => text),
  ].join(' ')
}
