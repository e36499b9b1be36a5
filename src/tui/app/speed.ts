import type { AppUpdateResult } from './app-message.ts'
import type { AppModel } from './model.ts'

/** Multiples of the default speed. */
const SPEEDS: readonly number[] = [0.25, 0.5, 1, 2, 4, 8]

export const changeSpeed = (model: AppModel, action: 'faster' | 'slower'): AppUpdateResult => {
  const { speed } = model.settings
  const next = action === 'faster' ? SPEEDS.find(option => option > speed) : SPEEDS.findLast(option => option < speed)
  if (next === undefined) return [{ ...model, notice: `Runs cannot play ${action}.` }, []]
  const settings = { ...model.settings, speed: next }
  const notice = next === 1 ? 'Runs play at normal speed.' : `Runs play at ${next} times normal speed.`
  return [{ ...model, settings, notice }, [{ type: 'save-settings', settings }]]
}
