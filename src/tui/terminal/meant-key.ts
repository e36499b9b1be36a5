/** The key to act on, or a hint where we can only guess. */
export type MeantKey = { readonly id: string } | { readonly hint: string }

const pairs = (typed: string, meant: string): [string, string][] =>
  [...typed].map((sign, at) => [sign, meant.charAt(at)])

// cspell:disable
/** What other layouts type with the keys that netsplit names: Russian and Ukrainian letters, and AZERTY's digit row. */
const SAME_KEY = new Map([
  ...pairs('йцукенгшщзфыівапролдячсмитью', 'qwertyuiopassdfghjklzxcvbnm.'),
  ...pairs('éèçà', '2790'),
])
// cspell:enable

/** The rest of AZERTY's digit row. Other layouts have these signs elsewhere, and a slip there must not give an answer. */
const PERHAPS_DIGIT = new Map(pairs('&"\'(-§_', '1345668'))

/** What somebody meant who has caps lock on or another keyboard layout. `isBound` says which keys the screen acts on as they are. */
export const meantKey = (id: string, isBound: (id: string) => boolean): MeantKey => {
  if ([...id].length > 1 || isBound(id)) return { id }
  // Input methods for Chinese and Japanese type letters and digits at full width.
  const typed = /[\uff01-\uff5e]/.test(id) ? id.normalize('NFKC') : id
  const lower = SAME_KEY.get(typed.toLowerCase()) ?? typed.toLowerCase()
  const digit = PERHAPS_DIGIT.get(lower)
  if (digit !== undefined) return { hint: `If you meant ${digit}, hold shift or use the number pad.` }
  if (lower > '~') return { hint: 'That key does nothing here. Try a Latin keyboard layout.' }
  const isShifted = typed !== typed.toLowerCase() && isBound(lower.toUpperCase())
  return { id: isShifted ? lower.toUpperCase() : lower }
}
