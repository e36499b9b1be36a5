// Ink takes every text apart into escape sequences, several times a frame, to remove those that would move the cursor.
import inkSanitize from '../../../node_modules/ink/build/sanitize-ansi.js'

/** What Ink might change: a control character that begins no plain style, or a combining mark. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: styles begin with ESC
const NEEDS_WORK = /(?![\t\n]|\x1b\[[\d;]*m)\p{Control}|\p{Mark}/u

export default text => (NEEDS_WORK.test(text) ? inkSanitize(text) : text)
