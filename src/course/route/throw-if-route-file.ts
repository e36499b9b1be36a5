import { basename, dirname, join, parse, resolve } from 'node:path'
import { ContentError } from '../loading/content-error.ts'
import type { YamlFile } from '../loading/yaml-file.ts'

const quoteIfSpaced = (path: string): string => (/\s/.test(path) ? `"${path}"` : path)

/** For a route file that the user passed where a workshop file is expected. */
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
