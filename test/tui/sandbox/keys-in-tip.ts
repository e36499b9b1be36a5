const REPEATS = { '': 1, ' twice': 2, ' three times': 3 }

/** The keys that a tip such as "Press m twice, then k, then space." spells out. */
export const keysIn = tip =>
  [...tip.matchAll(/(?:Press|then) (space|[A-Za-z]\b|!)( twice| three times|)/g)].flatMap(([, key, repeats]) =>
    new Array(REPEATS[repeats]).fill(key),
  )
