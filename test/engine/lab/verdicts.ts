import { checkHistoryText } from '../../../src/engine/check/check-history.ts'
import { formatNetsplitHistory } from '../../../src/engine/check/history/netsplit-history.ts'

/** The verdicts of a run, and those that `netsplit check` gives its exported history. */
export const verdictsOf = (run, questions = ['linearizable', 'sequential', 'causal', 'sessions']) => {
  const { history, specification } = run.judgedHistory
  const text = formatNetsplitHistory(history, specification)
  const budget = 3000
  const exported = (history.length === 0 ? [] : questions).flatMap(
    consistency => checkHistoryText({ text, file: 'export', consistency, budget }).verdicts,
  )
  return { exported, own: exported.map(({ consistency }) => run.verdict(consistency, budget)) }
}
