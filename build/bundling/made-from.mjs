import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const MARK = 'made-from'

const filesUnder = path =>
  statSync(path).isDirectory()
    ? readdirSync(path)
        .sort()
        .flatMap(name => filesUnder(join(path, name)))
    : [path]

/** A name for the contents of these files and folders. */
export const fingerprint = (...paths) => {
  const hash = createHash('sha256')
  for (const file of paths.flatMap(filesUnder)) {
    const bytes = readFileSync(file)
    hash.update(`${file} ${bytes.length}\n`).update(bytes)
  }
  return hash.digest('hex')
}

/** The fingerprint of everything that dist/ is made from. */
export const sourcesOfDist = () => fingerprint('src', 'lessons', 'build', 'package.json', 'package-lock.json')

/** Whether the folder was made from what has this fingerprint. */
export const isMadeFrom = (folder, sources) => {
  try {
    return readFileSync(join(folder, MARK), 'utf8') === sources
  } catch {
    return false
  }
}

/** Call it last: a build that was broken off must not count. */
export const markMadeFrom = (folder, sources) => writeFileSync(join(folder, MARK), sources)
