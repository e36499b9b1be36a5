import type { Json } from '#/engine/kernel/json.ts'
import type { Request } from '../reading/plan.ts'
import { readsRecord, type Step } from '../reading/steps.ts'
import type { DesignRecording } from './recorder.ts'
import { idsInCall } from './records.ts'
import { callsFor, isConfirmed, type RequestTrace } from './spans.ts'

const savesOf = ({ allSteps }: Request, name: string): readonly Step[] =>
  allSteps.filter(step => step.action === 'save' && step.name === name)

/** If the record is yet to be saved by a job, it will have the id that the job was handed. */
const recordIdOf = (trace: RequestTrace, name: string): string | undefined => {
  const saves = savesOf(trace.request, name).flatMap(step => callsFor(trace, step))
  return (saves.length > 0 ? saves : trace.spans).flatMap(idsInCall).at(-1)
}

/** The input of a new request. If it reads other requests' records, it names the newest confirmed by `byUs`. */
export const inputOf = ({ traces }: DesignRecording, request: Request, value: number | null, byUs: number): Json => {
  const wanted = request.allSteps.filter(step => readsRecord(step) && savesOf(request, step.name).length === 0)
  if (wanted.length === 0) return value
  const confirmed = [...traces.values()]
    .filter(({ op }) => isConfirmed(op) && (op.returnedUs ?? 0) <= byUs)
    .sort((a, b) => (a.ended?.index ?? 0) - (b.ended?.index ?? 0))
  const ids = wanted.map(({ name }) => {
    const newest = confirmed.findLast(trace => savesOf(trace.request, name).length > 0)
    return [name, newest && recordIdOf(newest, name)]
  })
  return { isHandover: true, input: value, records: Object.fromEntries(ids.filter(([, id]) => id !== undefined)) }
}
