import { basename, dirname, join, parse, resolve } from 'node:path'
import { ContentError } from '../loading/content-error.ts'
import type { YamlFile } from '../loading/yaml-file.ts'

const quoteIfSpaced = (path: string): string => (/\s/.test(path) ? `"${path}"` : path)

/**
 * Throws ContentError if the user has passed a route file where a workshop file is expected. A route file has `stops`
 * and no `lessons`. Routes are opened by name, through their course.
 */
export const throwIfRouteFile = (path: string, { file, value }: YamlFile): void => {
  if (typeof value !== 'object' || value === null || !('stops' in value) || 'lessons' in value) return
  const isInPlace = basename(dirname(resolve(path))) === 'routes'
  const course = isInPlace ? quoteIfSpaced(join(dirname(path), '..')) : 'COURSE'
  const move = isInPlace ? '' : 'put it into COURSE/routes and '
  throw new ContentError(
    { file },
    `this is a route, which learn and teach open by its name; ${move}run netsplit --lessons ${course} learn ${parse(path).name}`,
  )
}
