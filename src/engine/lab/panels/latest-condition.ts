import type { Operation } from '../../kernel/operation.ts'
import type { Condition } from '../language/condition.ts'
import { conditionHolds, matchingFindings, matchingOperations } from '../run/condition-holds.ts'
import type { RunView } from '../run/run-view.ts'

export const isLatest = ({ id, client, kind, key }: Operation, { history }: RunView): boolean =>
  history.findLast(other => other.client === client && other.kind === kind && other.key === key)?.id === id

/**
 * Like `conditionHolds`, but a request and the findings about it stop counting once its client has made another of the
 * same kind on the same key.
 */
export const holdsForLatestRequests = (c: Condition, run: RunView): boolean => {
  switch (c.type) {
    case 'operation':
      return matchingOperations(c, run).filter(op => isLatest(op, run)).length >= (c.min ?? 1)
    case 'see': {
      const current = matchingFindings(c, run).filter(({ by, ops }) => {
        const op = run.history.findLast(({ id, client }) => client === by && ops.includes(id))
        return op === undefined || isLatest(op, run)
      })
      return current.length >= (c.min ?? 1)
    }
    case 'all':
      return c.of.every(part => holdsForLatestRequests(part, run))
    case 'any':
      return c.of.some(part => holdsForLatestRequests(part, run))
    case 'not':
      return !holdsForLatestRequests(c.of, run)
    default:
      return conditionHolds(c, run)
  }
}
