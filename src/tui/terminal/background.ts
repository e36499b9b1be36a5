import type { Background } from './palette.ts'

/**
 * Asks for the background colour (OSC 11), and then for the device attributes. Nearly every terminal answers the second
 * query, and replies keep their order, so its reply means that no colour is still to come, except in GNU screen.
 */
export const BACKGROUND_QUERY = '\x1b]11;?\x07\x1b[c'

/** Above this relative luminance, black text has more contrast than white text (WCAG 2). */
const MIN_LIGHT_LUMINANCE = 0.179

/** A channel of one to four hex digits as linear light, from 0 to 1. */
const linearChannel = (hex: string): number => {
  const value = Number.parseInt(hex, 16) / (16 ** hex.length - 1)
  return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4
}

/** Reads the text of a reply, such as `]11;rgb:ffff/ffff/dddd`. Undefined for any other control string. */
export const backgroundOfReply = (reply: string): Background | undefined => {
  const channels = /^\]11;rgba?:([\da-f]{1,4})\/([\da-f]{1,4})\/([\da-f]{1,4})(?:\/[\da-f]{1,4})?$/i.exec(reply)
  if (channels === null) return undefined
  const [red = 0, green = 0, blue = 0] = channels.slice(1).map(linearChannel)
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue > MIN_LIGHT_LUMINANCE ? 'light' : 'dark'
}

export const beginsBackgroundReply = (text: string): boolean => /^\]1(?:1(?:;[\drgba-f:/]*)?)?$/i.test(text)

/** Reads the variable COLORFGBG, such as `0;15` or `15;default;0`. Its last field is one of the sixteen colours. */
export const backgroundOfColorFgBg = (value = ''): Background | undefined => {
  const colour = /;(\d|1[0-5])$/.exec(value)?.[1]
  if (colour === undefined) return undefined
  return Number(colour) === 7 || Number(colour) > 8 ? 'light' : 'dark'
}
