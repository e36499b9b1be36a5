// What the tutor needs only when somebody presses %, * or y. The build keeps it out of the file that the tutor starts from.
export { sweepRuns } from './tutor/all-cores.ts'
export { nearestRun } from './tutor/nearest-run.ts'
export { saveRun } from './tutor/save-run.ts'
