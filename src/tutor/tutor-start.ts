import type { Role } from '../tui/workshop/workshop.ts'

/** Where the tutor opens. */
export type TutorStart =
  | { readonly kind: 'home' }
  /** `lesson` may also be a track or a path, and `from` one of its lessons. `page` counts from 1. `fresh`: progress is neither read nor saved. */
  | {
      readonly kind: 'lesson'
      readonly lesson: string
      readonly from?: string
      readonly pageName?: string
      readonly page?: number
      readonly fresh?: boolean
      readonly role?: Role
    }
  /** By its number in the game day, or by its date. */
  | { readonly kind: 'incident'; readonly id: string }
  /** Null: the sandbox as it comes, the lab's own seed. */
  | { readonly kind: 'lab'; readonly lab: string | null; readonly seed: number | null }
  /** The sandbox with the run of a run code, at the moment at which it was copied. */
  | { readonly kind: 'run'; readonly code: string }
  | { readonly kind: 'review' }
  | { readonly kind: 'gallery'; readonly name: string | null }
  | { readonly kind: 'quiz'; readonly topic: string | null }
