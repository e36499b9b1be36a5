// The branch `release` holds the built package and shares no history with the source. Its commits are made with an
// index of their own, so the maintainer's index and working tree stay as they are.
import { spawnSync } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const BRANCH = 'release'

/** A failure that the maintainer can put right. Its message says how. */
export class ReleaseError extends Error {}

const spawnGit = (args, env = {}) => spawnSync('git', args, { encoding: 'utf8', env: { ...process.env, ...env } })

/** The output of a git command, or undefined if it fails. */
const tryGit = (...args) => {
  const { status, stdout } = spawnGit(args)
  return status === 0 ? stdout.trim() : undefined
}

const git = (args, env) => {
  const { status, stdout, stderr } = spawnGit(args, env)
  if (status !== 0) throw new ReleaseError(`The branch "${BRANCH}" was not updated: ${stderr.trim()}`)
  return stdout.trim()
}

/** The last release, if any. A fresh clone knows it only from origin, and an old local branch may be behind origin. */
const lastRelease = () => {
  const [local, remote] = ['heads', 'remotes/origin'].map(place =>
    tryGit('rev-parse', '--verify', `refs/${place}/${BRANCH}`),
  )
  return local && remote && tryGit('merge-base', local, remote) === local ? remote : (local ?? remote)
}

/** Throws unless the current folder is a clean clone in which the branch is ours to extend. */
export const checkRepository = () => {
  if (tryGit('rev-parse', '--show-prefix') !== '' || !tryGit('rev-parse', '--verify', 'HEAD'))
    throw new ReleaseError('A release is made from a commit, so install git and run this in a clone of netsplit.')
  if (git(['--no-optional-locks', 'status', '--porcelain', '--untracked-files=normal']) !== '')
    throw new ReleaseError('A release is made from a commit, so commit or remove the changes that "git status" lists.')
  const last = lastRelease()
  if (last && tryGit('merge-base', 'HEAD', last))
    throw new ReleaseError(`The branch "${BRANCH}" holds source code, so rename it to make room for the built package.`)
}

/** Stores the files of the folder as a git tree, and returns its id. */
const writeTree = folder => {
  const index = `${folder}.index`
  const env = { GIT_DIR: git(['rev-parse', '--absolute-git-dir']), GIT_WORK_TREE: folder, GIT_INDEX_FILE: index }
  try {
    // Many people's global ignore rules include dist/.
    git(['-C', folder, 'add', '--all', '--force'], env)
    // Windows has no executable bit for git to find.
    git(['-C', folder, 'update-index', '--chmod=+x', 'bin/netsplit.js'], env)
    return git(['write-tree'], env)
  } finally {
    rmSync(index, { force: true })
  }
}

/** Git refuses to commit without a name and an address, which a build server often lacks. */
const fallbackIdentity = () =>
  Object.fromEntries(
    ['AUTHOR', 'COMMITTER']
      .filter(role => !tryGit('var', `GIT_${role}_IDENT`))
      .flatMap(role => [
        [`GIT_${role}_NAME`, 'netsplit release'],
        [`GIT_${role}_EMAIL`, 'release@netsplit.invalid'],
      ]),
  )

/** Commits an unpacked tarball to the branch, changing the folder as it does so. Returns a line for the report. */
export const commitPackage = folder => {
  // npm installs the devDependencies of a git package that has a `build` or `prepare` script, and pnpm refuses it.
  const { scripts, devDependencies, ...manifest } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  // Otherwise core.autocrlf, the default on Windows, would change the line endings when npm clones the branch.
  writeFileSync(join(folder, '.gitattributes'), '* -text\n')

  const tree = writeTree(folder)
  const last = lastRelease()
  const isUnchanged = last !== undefined && git(['rev-parse', `${last}^{tree}`]) === tree
  const message = `Release ${manifest.version}\n\nBuilt from ${git(['rev-parse', 'HEAD'])}.`
  const commit = isUnchanged
    ? last
    : git(['commit-tree', tree, ...(last ? ['-p', last] : []), '-m', message], fallbackIdentity())
  // Unlike update-ref, this refuses to move a branch that is checked out in another worktree.
  git(['branch', '--force', BRANCH, commit])
  return `${BRANCH}, ${isUnchanged ? 'unchanged at' : 'new commit'} ${commit.slice(0, 8)}`
}
