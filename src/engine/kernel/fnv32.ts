/**
 * The 32-bit FNV-1a hash (Fowler, Noll, Vo) of a text's UTF-16 code units. The result must never change, or saved run
 * codes would replay differently and quiz options would be reordered.
 */
export const fnv1a32 = (text: string): number => {
  let hash = 0x811c9dc5
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193)
  return hash >>> 0
}
