import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'

export type EnvironmentVariables = { readonly [name: string]: string | undefined }

/**
 * The folder for progress and settings: `NETSPLIT_CONFIG_DIR` if set, otherwise `netsplit` under the first of
 * `XDG_CONFIG_HOME` (only if absolute, as the XDG Base Directory Specification 0.8 requires), `%APPDATA%` (on Windows)
 * and `~/.config`.
 */
export const configDirectory = (env: EnvironmentVariables, platform: NodeJS.Platform = process.platform): string => {
  const chosen = env.NETSPLIT_CONFIG_DIR
  if (chosen) return chosen
  const xdg = env.XDG_CONFIG_HOME
  if (xdg && isAbsolute(xdg)) return join(xdg, 'netsplit')
  const roaming = env.APPDATA
  if (platform === 'win32' && roaming) return join(roaming, 'netsplit')
  return join(env.HOME || homedir(), '.config', 'netsplit')
}
