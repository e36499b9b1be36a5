import { basename, dirname } from 'node:path'
import { createTwoFilesPatch, diffArrays, FILE_HEADERS_ONLY } from 'diff'
import { LabError } from '../../../engine/lab/definition/lab-error.ts'
import { ContentError, ContentErrors } from '../../../files/content-error.ts'
import { MAX_FILE_BYTES, readContentFile, type TextFile } from '../../../files/read-content-file.ts'
import { readUserFile, UnreadableFileError } from '../../../files/read-file.ts'
import { errorsOfFile } from './check-file.ts'
import { parseForgivingYaml } from './forgiving-yaml.ts'
import { deriveOwnDesign, type OwnDesign, type Patched } from './own-design.ts'
import { readShape } from './read-shape.ts'
import { rewriteYaml } from './rewrite-yaml.ts'

interface DesignText extends TextFile {
  /** With the line endings and the byte order mark that it has on disk, which a patch has to match. */
  readonly saved?: string
}

const PATCH_OPTIONS = { context: 3, headerOptions: FILE_HEADERS_ONLY }

const linesOf = (text: string): string[] => text.split(/(?<=\n)/)

/** Gives `changed` the byte order mark and the line endings of `saved`, even if those are mixed. */
const savedLike = (saved: string, text: string, changed: string): string => {
  const mark = saved.startsWith('\ufeff') ? '\ufeff' : ''
  const oldLines = linesOf(saved.slice(mark.length))
  const ending = oldLines[0]?.endsWith('\r\n') ? '\r\n' : '\n'
  const lines = diffArrays(linesOf(text), linesOf(changed)).flatMap(({ added, removed, value, count }) => {
    if (added) return value.map(line => line.replace('\n', ending))
    const old = oldLines.splice(0, count)
    return removed ? [] : old
  })
  return mark + lines.join('')
}

const patchOf = ({ file, text, saved = text }: DesignText, changed: string): Patched => {
  const isApplicable = !saved.includes('\0') && !/\r(?!\n)/.test(saved)
  const [before, after] = isApplicable ? [saved, savedLike(saved, text, changed)] : [text, changed]
  const name = basename(file)
  const diff = createTwoFilesPatch(`a/${name}`, `b/${name}`, before, after, undefined, undefined, PATCH_OPTIONS)
  // The command `patch` ends a name at its first space, unless a tab follows the name.
  const patch = name.includes(' ') ? diff.replace(/^(.*)\n(.*)/, '$1\t\n$2\t') : diff
  const lines = patch.replace(/[\r\ufeff]/g, '').split('\n')
  return { own: parseOwnDesign({ file, text: changed }), patch, difference: lines.slice(2, -1), isApplicable }
}

/** Throws ContentError, with all that is wrong. */
export const parseOwnDesign = (content: DesignText): OwnDesign => {
  const yaml = parseForgivingYaml(content)
  const located = ({ path, message }: LabError): ContentError => new ContentError(yaml.locate(path), message)
  const shape = readShape(yaml.value)
  const [first, ...others] = errorsOfFile(shape).map(located)
  if (first !== undefined) throw new ContentErrors([first, ...others])
  try {
    return {
      ...deriveOwnDesign(shape.file),
      patchedTo: (file, origins) => patchOf(content, rewriteYaml(content.text, shape.file, file, origins)),
    }
  } catch (error) {
    throw error instanceof LabError ? located(error) : error
  }
}

const savedTextOf = (file: string): string | undefined => {
  try {
    return readUserFile(file, MAX_FILE_BYTES)?.toString()
  } catch (error) {
    if (error instanceof UnreadableFileError) return undefined
    throw error
  }
}

/** Throws ContentError. */
export const readOwnDesign = (file: string): OwnDesign => {
  const content = readContentFile(dirname(file), basename(file))
  return parseOwnDesign({ ...content, saved: savedTextOf(content.file) ?? content.text })
}
