import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Variables without which no program can be started. */
const NEEDED = ['PATH', 'PATHEXT', 'SystemRoot', 'ComSpec', 'NETSPLIT_PYTHON']

/**
 * The whole environment of a program that a test starts. Everything it may write lies in `home`, and of the caller's
 * shell it sees nothing but where programs are. `more` adds variables; undefined removes one.
 */
export const environmentIn = (
  home: string,
  more: { readonly [name: string]: string | undefined } = {},
): { [name: string]: string } => {
  const env = {
    ...Object.fromEntries(NEEDED.map(name => [name, process.env[name]])),
    HOME: home,
    USERPROFILE: home,
    XDG_CACHE_HOME: join(home, 'cache'),
    XDG_CONFIG_HOME: join(home, 'config'),
    XDG_DATA_HOME: join(home, 'data'),
    XDG_STATE_HOME: join(home, 'state'),
    TMPDIR: tmpdir(),
    TEMP: tmpdir(),
    TERM: 'xterm-256color',
    LANG: 'C.UTF-8',
    TZ: 'UTC',
    // Over SSH, netsplit copies through its terminal, so no test reaches the clipboard of whoever runs it.
    SSH_TTY: 'test',
    ...more,
  }
  return Object.fromEntries(Object.entries(env).filter((entry): entry is [string, string] => entry[1] !== undefined))
}
