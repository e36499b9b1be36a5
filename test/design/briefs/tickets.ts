import { driveBrief } from './brief-driver.ts'

export const { brief: tickets, lastRound, rounds, choose, design, judge, day, explain } = driveBrief('tickets')

export const KEYS = 'retries=yes phone-key=yes bank-key=yes'
/** The two architectures that pass the last round. */
export const QUEUED = `servers=2 cache=1s ${KEYS} bank-timeout=5s queue=yes db-machines=2 commit=all`
export const DIRECT = `servers=3 cache=1s ${KEYS} first-step=save bank-timeout=5s db-machines=3 commit=majority`
