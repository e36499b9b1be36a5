import { setTimeout as delay } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { type CodeErrorInfo, UnusableCodeError } from './code/code-error.ts'
import { type ExerciseVerdict, PENDING_VERDICT } from './judge/verdict.ts'
import type { ExerciseAttempt, JudgingSetup } from './judging-setup.ts'
import { runJudgeJob } from './process/run-job.ts'
import type { ExerciseScenario } from './run/scenario.ts'
import { isUntouchedStarter } from './task-comment.ts'
import { readLearnerSolution } from './workspace.ts'

const POLL_MS = 80
/**
 * How long to wait before believing that the solution file is empty or unreadable. An editor may empty or remove the
 * file for a moment while saving it.
 */
const GRACE_MS = 300
/** How many failing runs the judge returns for the learner to browse. */
const MAX_REPLAYS = 6

const contentOf = (file: string): string | CodeErrorInfo => {
  try {
    return readLearnerSolution(file).text
  } catch (error) {
    if (error instanceof UnusableCodeError) return error.codeError
    throw error
  }
}

/**
 * Yields the file's text now and after every change. For an unreadable file, it yields the error. It polls the content,
 * because change events get lost under WSL and when an editor saves by renaming.
 */
async function* versionsOf(file: string, signal: AbortSignal): AsyncGenerator<string | CodeErrorInfo> {
  let previous: string | CodeErrorInfo | undefined
  while (!signal.aborted) {
    let content = contentOf(file)
    if (content === '' || typeof content !== 'string') content = await delay(GRACE_MS).then(() => contentOf(file))
    if (!signal.aborted && !isDeepStrictEqual(content, previous)) yield content
    previous = content
    await delay(POLL_MS)
  }
}

/**
 * Judges the solution file now and after every save, until the signal aborts. A newer save cancels the judging in
 * progress. `onAttempt` is called for each version of the file, and again whenever that version's verdict is updated.
 */
export const judgeOnSave = async (
  setup: JudgingSetup,
  signal: AbortSignal,
  onAttempt: (attempt: ExerciseAttempt) => void,
): Promise<void> => {
  const { exercise, file, seed, runs } = setup
  let judging = new AbortController()
  // The requests and faults of the latest run that broke a rule. The judge tries them first after the next save.
  let lastFailedScenario: ExerciseScenario | undefined
  let version = 0
  signal.addEventListener('abort', () => judging.abort())
  for await (const content of versionsOf(file, signal)) {
    judging.abort()
    judging = new AbortController()
    const text = typeof content === 'string' ? content : ''
    const saved = { version: ++version, text, isStarter: isUntouchedStarter(exercise, text) }
    const onChange = (verdict: ExerciseVerdict): void => {
      const [first] = verdict.replays
      if (first?.rule && first.codeError === null) lastFailedScenario = first.scenario
      onAttempt({ ...saved, verdict })
    }
    if (typeof content !== 'string') {
      onChange({ ...PENDING_VERDICT, status: 'unusable', codeError: content })
      continue
    }
    const job = {
      kind: 'judge',
      exercise,
      source: { file, text },
      seed,
      runs,
      lastFailedScenario,
      maxReplays: MAX_REPLAYS,
    } as const
    void runJudgeJob(job, { signal: judging.signal, onChange })
    onChange(PENDING_VERDICT)
  }
}
