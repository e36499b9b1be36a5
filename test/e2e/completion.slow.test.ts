import { mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { expect, it } from 'vitest'
import { run } from './program.ts'
import { PROGRAM } from './terminal.ts'
import { launch, temporary } from './tutor.ts'

/** What version 0.1.0 printed, and people have in their startup files. */
const SAVED_SCRIPT = `_netsplit() {
  local IFS=$'\\n'
  COMPREPLY=( $(netsplit --complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null) )
}
if [ -n "\${ZSH_VERSION-}" ]; then
  autoload -U +X compinit && compinit
  autoload -U +X bashcompinit && bashcompinit
fi
complete -o default -F _netsplit netsplit
`

const COMPLETIONS = [
  ['prog', 'progress'],
  ['learn cap/cp-or', 'learn cap/cp-or-ap'],
  ['--lessons . learn --fresh essen', '--lessons . learn --fresh essentials'],
  ['check --consis', 'check --consistency'],
  ['check --consistency seq', 'check --consistency sequential'],
  ['check my', 'check my\\ history.json'],
  ['progress import my', 'progress import my\\ history.json'],
] as const

const currentScript = (): string => run(['completion'], temporary()).out

/** Starts an interactive shell that has read this script, and returns it with a function that checks one completion. */
const openShell = async (command: 'bash' | 'zsh', script: string) => {
  const home = temporary()
  const bin = join(home, 'bin')
  mkdirSync(bin)
  writeFileSync(join(bin, 'netsplit'), `#!/bin/sh\nexec '${process.execPath}' '${PROGRAM}' "$@"\n`, { mode: 0o755 })
  writeFileSync(join(home, 'my history.json'), '')
  // compinit stops to ask if others can write to a folder of functions, as with Homebrew. Only zsh's own are needed.
  const prelude = command === 'zsh' ? `bindkey -e; fpath=(\${fpath:#/(usr/local|opt)/*site-functions})` : ''
  writeFileSync(join(home, 'rc'), `${prelude}\n${script}\nPS1='ready> '\n`)
  const args = command === 'zsh' ? ['-f'] : ['--norc', '-i']
  const shell = launch({ command, args, home, cwd: home, env: { PATH: `${bin}${delimiter}${process.env.PATH}` } })
  const shows = (text: string): Promise<void> =>
    shell.runUntil(() => shell.line(shell.term.buffer.active.cursorY).trimEnd() === `ready> ${text}`.trimEnd())
  shell.send('. ./rc\r')
  await shows('')
  const completes = async (typed: string, completed: string): Promise<void> => {
    shell.send(`netsplit ${typed}\t`)
    await shows(`netsplit ${completed}`)
    shell.send('\x15')
    await shows('')
  }
  return { shell, completes }
}

it.each(['bash', 'zsh'] as const)('%s completes commands, lessons, options, their values and files', async command => {
  const { shell, completes } = await openShell(command, currentScript())
  for (const [typed, completed] of COMPLETIONS) await completes(typed, completed)
  // The bash of macOS (3.2) does not split a word at the equals sign.
  if (command === 'zsh' || process.platform !== 'darwin') {
    await completes('check --consistency=seq', 'check --consistency=sequential')
    await completes('check --model=kv --format=j', 'check --model=kv --format=json')
  }
  shell.send('netsplit progress \t\t')
  await shell.runUntil(/export +import +reset +show/)
  expect(shell.raw).not.toContain('_netsplit')
})

it('a script that was saved from an earlier version still completes in bash', async () => {
  const { completes } = await openShell('bash', SAVED_SCRIPT)
  await completes('prog', 'progress')
  // With that script, the bash of macOS may join the words.
  if (process.platform !== 'darwin') for (const [typed, completed] of COMPLETIONS) await completes(typed, completed)
})

it('in zsh, the script takes over from an earlier one above it, and keeps the completions of other commands', async () => {
  const other = '_other() { compadd kept; }; compdef _other other'
  const { shell, completes } = await openShell('zsh', [SAVED_SCRIPT, other, currentScript()].join('\n'))
  await completes('prog', 'progress')
  shell.send('other k\t')
  await shell.runUntil('ready> other kept')
})
