import { execFile } from 'node:child_process'

/** By default, tmux ignores a program's own clipboard requests. Does nothing without tmux 3.2 or later. */
export const copyInTmux = (text: string): void => {
  const { stdin } = execFile('tmux', ['load-buffer', '-w', '-'], () => {})
  stdin?.on('error', () => {})
  stdin?.end(text)
}
