import { execFile } from 'node:child_process'

/**
 * Hands a text to tmux, which puts it on the clipboard of the terminal around it. What a program itself writes to the clipboard tmux ignores
 * unless it was told otherwise. Nothing happens where there is no tmux, or one before 3.2.
 */
export const copyInTmux = (text: string): void => {
  const { stdin } = execFile('tmux', ['load-buffer', '-w', '-'], () => {})
  stdin?.on('error', () => {})
  stdin?.end(text)
}
