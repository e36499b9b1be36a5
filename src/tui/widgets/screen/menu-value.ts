type EntryKind =
  | 'screen'
  | 'track'
  | 'track-recap'
  | 'route'
  | 'lesson'
  | 'chapter'
  | 'page'
  | 'exercise'
  | 'brief'
  | 'quiz'
  | 'system'
  | 'tool'
  | 'glossary'
  | 'shortcut'

/** The value includes the kind, because a route and a track, for example, may share an id. */
export const menuValueOf = (kind: EntryKind, id: string): string => `${kind} ${id}`

export const findByMenuValue = <T extends { readonly id: string }>(
  value: string,
  kind: EntryKind,
  items: readonly T[],
): T | undefined => items.find(({ id }) => menuValueOf(kind, id) === value)
