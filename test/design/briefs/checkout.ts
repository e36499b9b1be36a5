import { driveBrief } from './brief-driver.ts'

export const checkout = driveBrief('checkout')

const knownIn = (round: number) => checkout.brief.rounds[round]!.known as [string, string]

/** The known designs, each of which builds on the one above it. */
export const [CACHE, REPLICA] = knownIn(0)
export const [RETRY_AT_BANK, RETRY_AT_PHONE] = knownIn(1)
export const [PAY_FIRST, SHIP_FIRST] = knownIn(2)
