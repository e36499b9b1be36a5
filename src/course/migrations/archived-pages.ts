import { lookup } from '../../engine/kernel/lookup.ts'
import type { FormerPages, Successor } from '../lesson/former-pages.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { PageTask } from '../lesson/page.ts'

export interface ArchivedPage {
  readonly id: string
  /** The number by which a workshop file names it. */
  readonly number: number
  /** The pages of still earlier releases from which it had taken over. */
  readonly aliases: readonly Pick<ArchivedPage, 'id' | 'number'>[]
  /** Only a page that can be won has this. */
  readonly task?: PageTask | undefined
}

/** By lesson or chapter. */
export type ArchivedPages = { readonly [lesson: string]: readonly ArchivedPage[] }

/** `archive/successors.yaml`: by lesson, and by the id of a page that has gone, the id of the page that took over. */
export type SuccessorTable = { readonly [lesson: string]: { readonly [formerId: string]: string } }

/** A page that has gone without a successor keeps its id, which then finds nothing. */
export const formerPagesFromArchive = (lesson: Lesson, archive: ArchivedPages, table: SuccessorTable): FormerPages => {
  const archived = lookup(archive, lesson.id) ?? []
  const exists = (id: string): boolean => lesson.pages.some(page => page.id === id)
  const currentIdOf = (id: string): string => (exists(id) ? id : (lookup(lookup(table, lesson.id) ?? {}, id) ?? id))
  const successorOf = (page: ArchivedPage): Successor => {
    const id = currentIdOf(page.id)
    const isMerged = id !== page.id && archived.some(other => other !== page && currentIdOf(other.id) === id)
    return { id, ...(isMerged && { hasMore: true }) }
  }
  const names = archived.flatMap(page => [page, ...page.aliases].map(({ id, number }) => ({ id, number, page })))
  return {
    successors: Object.fromEntries(names.flatMap(({ id, page }) => (exists(id) ? [] : [[id, successorOf(page)]]))),
    idsByNumber: Object.fromEntries(names.map(({ id, number }) => [number, id])),
  }
}
