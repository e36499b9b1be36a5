// npm runs this after `npm ci`, before it packs, and when it installs from git or from a folder.
// With --global it does so without installing the development dependencies, so there may be nothing to build with.
const hasBuildTools = () => {
  try {
    return Boolean(import.meta.resolve('esbuild'))
  } catch {
    return false
  }
}

if (hasBuildTools()) {
  await import('../build.mjs')
} else {
  process.stderr.write(
    'netsplit cannot be built, because npm has not installed its development dependencies.\n' +
      'In a clone, run "npm ci" first.\n' +
      'To install globally from git, add #release to the URL. If the repository has no such branch,\n' +
      'run "npm pack --allow-git=all GIT-URL", then "npm install -g" with the .tgz file that it writes.\n',
  )
  process.exitCode = 2
}
