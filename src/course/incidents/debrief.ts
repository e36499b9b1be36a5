import { formatCount } from '../../kernel/plural.ts'
import type { IncidentCause } from './causes.ts'
import type { IncidentSimulation } from './incident-simulation.ts'
import type { CompletedCustomerRequest } from './telemetry.ts'

export const explainWrongCause = ({ label, expectedEvidence }: IncidentCause): string =>
  `${label}? Then ${expectedEvidence}.`

export const failedButCharged = ({ symptoms, appliedTimesMs }: CompletedCustomerRequest): boolean =>
  symptoms.includes('payment failed') && appliedTimesMs.length > 0

/** Names only the worst damage that outlasts the fix. */
export const describeLastingDamage = ({ requests }: IncidentSimulation): string => {
  const refunds = requests.filter(
    request => failedButCharged(request) || request.symptoms.includes('charged again'),
  ).length
  const writes = requests.filter(({ operation }) => operation.kind === 'write')
  const lost = writes.filter(
    ({ operation, appliedTimesMs }) => operation.outcome === 'ok' && appliedTimesMs.length === 0,
  ).length
  const failed = requests.filter(({ operation }) => operation.kind !== 'read' && operation.outcome !== 'ok')
  const saved = failed.filter(({ appliedTimesMs }) => appliedTimesMs.length > 0).length
  const outdated = requests.filter(({ missedWrite }) => missedWrite !== undefined).length
  if (refunds > 0) return `The bank overcharged for ${formatCount(refunds, 'payment')}. Refund the money.`
  if (lost > 0) return `The dbs confirmed ${formatCount(lost, 'write')} that they threw away. Tell the customers.`
  if (saved > 0) return `The dbs saved ${formatCount(saved, 'write')} that seemed to fail. Tell the customers.`
  if (failed.length > 0)
    return `${formatCount(failed.length, 'request')} to save or pay failed. Ask the customers to try again.`
  if (outdated > 0) return `Customers saw ${formatCount(outdated, 'outdated cart')}. Check what they ordered.`
  return 'Nothing. No write was lost.'
}
