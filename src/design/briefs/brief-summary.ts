import type { Brief } from './brief-schema.ts'

export interface BriefSummary {
  readonly id: string
  readonly title: string
  readonly about: string
  readonly minutes: number
  readonly roundIds: readonly string[]
}

export const briefSummaryOf = ({ id, title, about, minutes, rounds }: Brief): BriefSummary => ({
  id,
  title,
  about,
  minutes,
  roundIds: rounds.map(round => round.id),
})
