import { createHash } from 'node:crypto'

const hashOf = value => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16)

const datesUpTo = (last, count) =>
  Array.from({ length: count }, (_, back) => new Date(Date.parse(last) - back * 86_400_000).toISOString().slice(0, 10))

/** 1.2.0 counted bytes that never arrived, so the last figure of a network row with losses has been corrected. */
const withoutCorrectedRate = ({ text, isAnomalous }) => (isAnomalous ? text.replace(/ +\d+\.\d$/, '') : text)

/** 1.2.0 gave the same figures on the bank's charges in other words. */
const inReleasedWords = sheet =>
  sheet
    .replace(/more than once for (\d+ payments?)/, '$1 again')
    .replace(/once for (\d+) payments? that seemed to fail/, '$1 of the failed ones once')

/** Takes the functions of either version, so that the same code records a release and checks today's sources. */
export const fingerprintIncidents = ({ incidentOf, start, renderSheet, sources }) => {
  const identityOf = id => {
    const { cause, candidateCauses, level, ...rest } = incidentOf(id)
    return [rest, cause.label, candidateCauses.map(({ label }) => label)]
  }
  const evidenceOf = simulation =>
    sources.flatMap(({ build }) =>
      [0, 1, 2, 3]
        .map(page => build(simulation, page))
        .map(({ title, rows }) => [title, rows.map(withoutCorrectedRate)]),
    )
  const ids = [...Array.from({ length: 11 }, (_, index) => `${index + 1}`), ...datesUpTo('2027-01-31', 3), '2026-12-29']
  return {
    everyDateSince2000: hashOf(datesUpTo('2027-01-31', 9893).map(identityOf)),
    incidents: ids.map(id => ({
      id,
      cause: incidentOf(id).cause.label,
      sheet: hashOf(inReleasedWords(renderSheet(incidentOf(id)))),
      evidence: hashOf(evidenceOf(start(incidentOf(id)))),
    })),
  }
}

/** By number or date: the cause, and a hash of the details that a sheet names. */
export const fingerprintCauses = incidentOf =>
  Object.fromEntries(
    [...Array.from({ length: 19 }, (_, index) => `${index + 1}`), ...datesUpTo('2027-03-31', 59).reverse()].map(id => {
      const { cause, candidateCauses, changes = [], coincidence, falseLeads, ...incident } = incidentOf(id)
      const details = [
        ['affectedDb', 'faultStartMs', 'faultMs', 'needed', 'idle', 'courier', 'rollout'].map(field => incident[field]),
        [...changes, coincidence, ...(falseLeads ?? [])].map(each => [each?.atMs, each?.description]),
        candidateCauses.map(({ label }) => label),
      ]
      return [id, `${cause.label} ${hashOf(details)}`]
    }),
  )
