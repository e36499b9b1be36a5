/** For regular nouns, which users may have chosen: `queries`, `searches`. One such as `likes` stays as it is. */
export const pluralOf = (noun: string): string => {
  if (/[^aeiou]y$/.test(noun)) return `${noun.slice(0, -1)}ies`
  if (/(ss|us|x|sh|[^o]ch)$/.test(noun)) return `${noun}es`
  return noun.endsWith('s') ? noun : `${noun}s`
}

/** `1 goal`, `2 goals` */
export const formatCount = (count: number, singular: string, plural = pluralOf(singular)): string =>
  `${count} ${count === 1 ? singular : plural}`

/** `1 invoice` for the unit `invoices`. Symbols such as `ms` and phrases stay as they are. */
export const formatAmount = (amount: string, unit: string): string => {
  const singular =
    amount === '1' && /^[a-z]{3,}s$/.test(unit) ? unit.replace(/ies$/, 'y').replace(/(?<!s)s$/, '') : unit
  return `${amount} ${singular}`.trim()
}

/** `an article`, `an upload`, `a user`. Spelling is only a guide to the sound, so a rare word can get the wrong one. */
export const withArticle = (noun: string): string =>
  `${/^(?!eu|one|uni|url|us[aeu]|uu)([aeiou]|hour|sms)/i.test(noun) ? 'an' : 'a'} ${noun}`
