import { foldProgress } from '../course/learner/progress.ts'
import { type JournalRecord, PROGRESS_EVENT_VERSION } from '../course/learner/progress-event.ts'
import type { ProgressStore } from '../progress/progress-store.ts'
import type { SaveStatus } from '../progress/save-status.ts'
import { saveUserSettings } from '../progress/settings.ts'
import type { AppPorts } from '../tui/app/run-app.tsx'

type Persistence = Pick<AppPorts, 'record' | 'saveSettings'>

/**
 * Saves progress to the `ProgressStore`, and the user's settings to `directory`.
 *
 * If saving progress fails, the events stay in memory and the next save retries them. Consecutive disk failures with
 * the same error message are reported to the learner only once.
 */
export const diskPersistence = (openStore: () => Promise<ProgressStore>, directory: string): Persistence => {
  let lastFailure: string | null = null
  /** The message of a failed save. Null if the save worked, or failed in the same way as the one before. */
  const noticeOfNewFailure = (status: SaveStatus): string | null => {
    const failure = status.saved ? null : status.message
    const isNew = failure !== lastFailure
    lastFailure = failure
    return isNew ? failure : null
  }
  return {
    record: async newEvents => {
      const store = await openStore()
      const notice = noticeOfNewFailure(await store.append(newEvents))
      return { progress: store.progress, notice }
    },
    saveSettings: async settings => {
      // The `conf` package, which stores the settings, writes synchronously and would freeze the screen if the disk
      // hung. So the disk is tested first with `sync`, which has a timeout. If that fails, the settings are not saved.
      const diskStatus = await (await openStore()).sync()
      const problem = diskStatus.saved ? await saveUserSettings(directory, settings) : noticeOfNewFailure(diskStatus)
      // Throw so that the app shows `problem` as a notice. A repeated disk failure leaves `problem` null, because the
      // learner has already been told.
      if (problem !== null) throw new Error(problem)
    },
  }
}

/**
 * The persistence for `--fresh` and `--projector`. It keeps progress only until the program ends, and does not save the
 * user's settings.
 */
export const inMemoryPersistence = (): Persistence => {
  const events: JournalRecord[] = []
  return {
    record: async newEvents => {
      const at = new Date().toISOString()
      // Events with the same timestamp are sorted by id as strings, so zero-padding keeps them in order.
      for (const event of newEvents)
        events.push({ ...event, id: `${events.length}`.padStart(9, '0'), at, v: PROGRESS_EVENT_VERSION })
      return { progress: foldProgress(events, Date.now()), notice: null }
    },
    saveSettings: async () => {},
  }
}
