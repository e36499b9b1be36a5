import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type Conf from 'conf'
import { readFile } from '../files/read-file.ts'

/** What holds for every run of the program. `settings.json` has the same members and may be edited. */
export interface Settings {
  /** How fast runs play, as a multiple of each lab's own pace. */
  readonly speed: number
  /** False for what the screen should do without, although the terminal can show it. */
  readonly theme: { readonly colour: boolean; readonly unicode: boolean }
}

export const usualSettings: Settings = { speed: 1, theme: { colour: true, unicode: true } }

/** What is kept; the usual in the place of whatever is missing or makes no sense. Never throws. */
export const readSettings = async (directory: string): Promise<Settings> => {
  try {
    // Without the file there is no need to load conf, for which the home screen would wait.
    if (!existsSync(pathOf(directory))) return usualSettings
    const { speed, theme } = (await openConf(directory)).store
    const { colour, unicode } = isRecord(theme) ? theme : usualSettings.theme
    return {
      speed: typeof speed === 'number' && Number.isFinite(speed) && speed > 0 ? speed : usualSettings.speed,
      theme: { colour: colour !== false, unicode: unicode !== false },
    }
  } catch {
    return usualSettings
  }
}

/**
 * Keeps the settings, or loses them on a full disk. Call it only where progress has just been saved: conf writes
 * synchronously, and where it has no permission it tries for a whole second.
 */
export const keepSettings = async (directory: string, settings: Settings): Promise<void> => {
  try {
    const conf = await openConf(directory)
    conf.set({ ...settings })
  } catch {}
}

const pathOf = (directory: string): string => join(directory, 'settings.json')

/** No settings are so long. Bytes. */
const mostBytes = 2 ** 20

const openConf = async (directory: string): Promise<Conf<{ [name: string]: unknown }>> => {
  // Throws for a named pipe, for which conf would wait for ever.
  readFile(pathOf(directory), mostBytes)
  const { default: Conf } = await import('conf')
  return new Conf({
    cwd: directory,
    configName: 'settings',
    clearInvalidConfig: true,
    accessPropertiesByDotNotation: false,
  })
}

const isRecord = (value: unknown): value is { readonly [name: string]: unknown } =>
  typeof value === 'object' && value !== null
