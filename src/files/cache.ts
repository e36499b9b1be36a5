// Cache files are optional: one with any problem counts as missing, and a failed write is ignored. bin/load.js needs
// this module before the main bundle, so the build also emits it on its own, as dist/cache.cjs.
import fs from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import { crc32 } from 'node:zlib'

const MAX_PARENTS_TO_CREATE = 3

/** Follows the platform's convention. Undefined if there is no home or NETSPLIT_NO_CACHE is set. */
const cacheDirectory = (): string | undefined => {
  const { XDG_CACHE_HOME: xdg, LOCALAPPDATA: local, NETSPLIT_NO_CACHE: isDisabled } = process.env
  if (isDisabled) return undefined
  if (xdg && path.isAbsolute(xdg)) return path.join(xdg, 'netsplit')
  if (process.platform === 'win32') return local && path.join(local, 'netsplit', 'Cache')
  const home = process.env.HOME || homedir()
  if (!home) return undefined
  return path.join(home, process.platform === 'darwin' ? 'Library/Caches' : '.cache', 'netsplit')
}

/** The cache holds code that is executed, so nobody else may be able to change it. Windows is not checked. */
const isWritableOnlyByUser = (stats: fs.Stats): boolean =>
  process.platform === 'win32' || (stats.uid === process.getuid?.() && (stats.mode & 0o022) === 0)

const CHECKSUM_BYTES = 4

const checksumOf = (data: Buffer): Buffer => Buffer.from(Uint32Array.of(crc32(data)).buffer)

/** V8 does not validate a code cache, and one flipped byte crashes the process. So a cache file ends in a checksum. */
const withChecksum = (data: Buffer): Buffer => Buffer.concat([data, checksumOf(data)])

const verifiedData = (file: Buffer): Buffer | undefined => {
  const data = file.subarray(0, -CHECKSUM_BYTES)
  return data.length > 0 && checksumOf(data).equals(file.subarray(-CHECKSUM_BYTES)) ? data : undefined
}

/** Undefined if the file is missing or corrupt, or if another user could have written it. */
export const readCache = (name: string): Buffer | undefined => {
  const directory = cacheDirectory()
  if (!directory) return undefined
  try {
    const descriptor = fs.openSync(path.join(directory, name), 'r')
    try {
      return isWritableOnlyByUser(fs.fstatSync(descriptor)) ? verifiedData(fs.readFileSync(descriptor)) : undefined
    } finally {
      fs.closeSync(descriptor)
    }
  } catch {
    return undefined
  }
}

/** Outdated cache files would otherwise pile up whenever netsplit, Node or a lesson changes. */
const evictOldest = (directory: string, extension: string, maxFiles: number): void => {
  const names = fs.readdirSync(directory).filter(name => name.endsWith(extension))
  if (names.length <= maxFiles) return
  const files = names.map(name => ({ name, modifiedMs: fs.statSync(path.join(directory, name)).mtimeMs }))
  files.sort((a, b) => b.modifiedMs - a.modifiedMs)
  for (const { name } of files.slice(maxFiles)) fs.unlinkSync(path.join(directory, name))
}

/** The `recursive` option of `mkdirSync` has no limit on the parents that it creates. */
const makeDirectory = (directory: string, maxParentsToCreate: number): void => {
  try {
    fs.mkdirSync(directory, { mode: 0o700 })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'EEXIST') return
    if (code !== 'ENOENT' || maxParentsToCreate === 0) throw error
    makeDirectory(path.dirname(directory), maxParentsToCreate - 1)
    fs.mkdirSync(directory, { mode: 0o700 })
  }
}

/**
 * Writes atomically, keeps only the newest `maxFiles` files with the same extension, and never throws. `computeData` is
 * a callback so that its work is skipped if caching is off or the directory is unusable.
 */
export const writeCache = (name: string, computeData: () => Buffer, maxFiles: number): void => {
  const directory = cacheDirectory()
  if (!directory) return
  const file = path.join(directory, name)
  const temporary = `${file}.${process.pid}.tmp`
  try {
    makeDirectory(directory, MAX_PARENTS_TO_CREATE)
    if (!isWritableOnlyByUser(fs.lstatSync(directory))) return
    fs.writeFileSync(temporary, withChecksum(computeData()), { mode: 0o600, flag: 'wx' })
    fs.renameSync(temporary, file)
    evictOldest(directory, path.extname(name), maxFiles)
  } catch {
    try {
      fs.unlinkSync(temporary)
    } catch {}
  }
}
