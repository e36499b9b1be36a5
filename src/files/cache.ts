// Files in the user's cache directory. None is ever required: whatever is wrong with one, it is as if it were not there, and whatever
// keeps one from being written, the next start works it out again.
// bin/load.js needs this before the program is loaded, so the build also emits it as dist/cache.cjs.
import fs from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'

const MISSING_PARENTS = 3

/** The user's cache directory by the platform's convention, or undefined when there is no home or NETSPLIT_NO_CACHE is set. */
const cacheDirectory = (): string | undefined => {
  const { XDG_CACHE_HOME: xdg, LOCALAPPDATA: local, NETSPLIT_NO_CACHE: none } = process.env
  if (none) return undefined
  if (xdg && path.isAbsolute(xdg)) return path.join(xdg, 'netsplit')
  if (process.platform === 'win32') return local && path.join(local, 'netsplit', 'Cache')
  const home = process.env.HOME || homedir()
  if (!home) return undefined
  return path.join(home, process.platform === 'darwin' ? 'Library/Caches' : '.cache', 'netsplit')
}

/** Code runs from a cache, so nobody else may have been able to write it. */
const isOursAlone = (status: fs.Stats): boolean =>
  process.platform === 'win32' || (status.uid === process.getuid?.() && (status.mode & 0o022) === 0)

/**
 * V8 trusts what it reads: a flipped byte crashes the process. So a cache file holds its data twice, and both halves
 * must agree. (Comparing takes 0.05 ms; loading node:crypto for a digest takes 3 ms.)
 */
const undamaged = (file: Buffer): Buffer | undefined => {
  const half = file.length / 2
  if (half === 0 || !Number.isInteger(half)) return undefined
  const data = file.subarray(0, half)
  return data.equals(file.subarray(half)) ? data : undefined
}

/** The data kept under this name; undefined if it is missing or damaged, or others could have written it. */
export const readCache = (name: string): Buffer | undefined => {
  const directory = cacheDirectory()
  if (!directory) return undefined
  try {
    const descriptor = fs.openSync(path.join(directory, name), 'r')
    try {
      return isOursAlone(fs.fstatSync(descriptor)) ? undamaged(fs.readFileSync(descriptor)) : undefined
    } finally {
      fs.closeSync(descriptor)
    }
  } catch {
    return undefined
  }
}

/** Removes the oldest files of a kind, which earlier versions of netsplit, Node or a lesson have left behind. */
const forgetOldOnes = (directory: string, kind: string, kept: number): void => {
  const names = fs.readdirSync(directory).filter(name => name.endsWith(kind))
  if (names.length <= kept) return
  const aged = names.map(name => ({ name, age: fs.statSync(path.join(directory, name)).mtimeMs }))
  aged.sort((a, b) => b.age - a.age)
  for (const { name } of aged.slice(kept)) fs.unlinkSync(path.join(directory, name))
}

/** Not `recursive`: under /proc and its like Node 20 then tries for ever. */
const makeDirectory = (directory: string, missingParents: number): void => {
  try {
    fs.mkdirSync(directory, { mode: 0o700 })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'EEXIST') return
    if (code !== 'ENOENT' || missingParents === 0) throw error
    makeDirectory(path.dirname(directory), missingParents - 1)
    fs.mkdirSync(directory, { mode: 0o700 })
  }
}

/** Keeps what `make` returns, whole or not at all. Of the files with the same extension, the latest `kept` stay. Never throws. */
export const writeCache = (name: string, make: () => Buffer, kept: number): void => {
  const directory = cacheDirectory()
  if (!directory) return
  const file = path.join(directory, name)
  const temporary = `${file}.${process.pid}.tmp`
  try {
    makeDirectory(directory, MISSING_PARENTS)
    if (!isOursAlone(fs.lstatSync(directory))) return
    const data = make()
    fs.writeFileSync(temporary, Buffer.concat([data, data]), { mode: 0o600, flag: 'wx' })
    fs.renameSync(temporary, file)
    forgetOldOnes(directory, path.extname(name), kept)
  } catch {
    // A full disk, a home that cannot be written.
    try {
      fs.unlinkSync(temporary)
    } catch {}
  }
}
