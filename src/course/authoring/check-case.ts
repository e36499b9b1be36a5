import { runToCompletion } from '../../engine/kernel/sliced.ts'
import { resolveLabWithBuiltIns } from '../../engine/lab/tasks/lab-evaluator.ts'
import { ContentError, catchContentError, withErrorLocation } from '../../files/content-error.ts'
import type { TextFile } from '../../files/read-content-file.ts'
import { parseYamlFile } from '../../files/yaml-file.ts'
import type { Case } from '../cases/case.ts'
import { solveCase } from '../cases/solve-case.ts'
import { describeRepeat, repeatsIn } from './repeated-options.ts'

const MAX_ERROR = 0.03

const checkEstimate = ({ stem, answer }: { stem: string; answer: number }, expected = answer): void => {
  if (Math.abs(answer - expected) > MAX_ERROR * Math.abs(expected))
    throw new Error(`the run gives ${answer} instead of ${expected} in "${stem}"; correct the lab or the explanation`)
}

/** The explanations, and the reports on saved answers, rely on the same option being right with all numbers. */
const checkAnswers = (subject: Case): void => {
  const rightOptions = subject.variants.flatMap(({ question, lab }) => {
    const solved = runToCompletion(solveCase(subject, question, resolveLabWithBuiltIns(lab)))
    if (solved.kind === 'estimate' && question.kind === 'estimate') checkEstimate(solved, question.expected)
    if (solved.kind !== 'single') return []
    const [repeat] = repeatsIn(solved.options.map(({ say }) => say))
    if (repeat !== undefined) throw new Error(describeRepeat('option', solved.options[repeat]!.say))
    const right = solved.options.filter(option => option.right)
    if (right.length === 1) return solved.options.indexOf(right[0]!)
    const found = right.length === 0 ? 'no option is' : `${right.map(({ say }) => `"${say}"`).join(' and ')} are`
    throw new Error(`${found} right in "${solved.stem}"; change the numbers or the options, so that exactly one is`)
  })
  if (new Set(rightOptions).size > 1)
    throw new Error('the right option depends on the numbers; keep only numbers with which the same one is right')
}

/** Simulates every variant. */
export const caseErrors = (subject: Case, { file, text }: TextFile): readonly ContentError[] => {
  const location = parseYamlFile(file, text).locate(['question'])
  const result = catchContentError(() => withErrorLocation(location, () => checkAnswers(subject)))
  return result instanceof ContentError ? [result] : []
}
