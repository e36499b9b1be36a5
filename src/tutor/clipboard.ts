import { spawn } from 'node:child_process'
import { text as readText } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { writeText } from 'tinyclip'
import type { Terminal } from '../tui/terminal/open-terminal.ts'
import { copyInTmux } from './copy-in-tmux.ts'

/**
 * Whether the host's clipboard is worth trying. Over SSH, the user pastes from a different computer's clipboard. Linux
 * has no clipboard without a desktop or WSL.
 */
const hasLocalClipboard = ({ env, platform }: NodeJS.Process): boolean =>
  !(env.SSH_CONNECTION || env.SSH_CLIENT || env.SSH_TTY) &&
  (platform !== 'linux' || Boolean(env.DISPLAY || env.WAYLAND_DISPLAY || env.WSL_DISTRO_NAME))

/**
 * The entry point of the process that `writeInBackground` starts. It puts its standard input on the clipboard. The exit
 * code is 0 on success and 1 on failure.
 */
export const runClipboardWriter = (): Promise<never> =>
  readText(process.stdin)
    .then(writeText)
    .then(
      () => process.exit(0),
      () => process.exit(1),
    )

/**
 * Writes to the clipboard with the package tinyclip, and resolves to whether that succeeded. The write happens in a
 * separate process, so that quitting neither waits for a slow clipboard program nor cancels it.
 *
 * xclip and wl-copy stay alive to serve the text. The process is detached so that ctrl+z or closing the terminal does
 * not reach them.
 */
const writeInBackground = (text: string): Promise<boolean> =>
  new Promise<boolean>(resolve => {
    const writer = spawn(process.execPath, [fileURLToPath(import.meta.url), '--write-clipboard'], {
      stdio: ['pipe', 'ignore', 'ignore'],
      // On Windows tinyclip runs PowerShell, which would open a window if the writer were detached.
      detached: process.platform !== 'win32',
      windowsHide: true,
    })
    writer.on('error', () => resolve(false))
    writer.on('exit', code => resolve(code === 0))
    writer.unref()
    writer.stdin.on('error', () => {}).end(text)
  }).catch(() => false)

/** The last write that was queued. Each waits for the one before, so that the latest text ends up on the clipboard. */
let latestWrite = Promise.resolve(false)

/**
 * Puts a text on the clipboard, and returns whether it is known to be there. If no clipboard program can be used, the
 * terminal is asked to do it. The terminal gives no answer, and may ignore the request.
 */
export const copyToClipboard = async (text: string, terminal: Terminal): Promise<boolean> => {
  if (hasLocalClipboard(process)) {
    latestWrite = latestWrite.then(() => writeInBackground(text))
    if (await latestWrite) return true
  }
  terminal.copy(text)
  if (process.env.TMUX) copyInTmux(text)
  return false
}
