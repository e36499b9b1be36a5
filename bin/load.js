'use strict'

// Runs the program through V8's code cache, which halves the start. A cache fits one version of Node on one platform,
// so the first run makes it, in the user's cache directory.
const fs = require('node:fs')
const path = require('node:path')
const vm = require('node:vm')

const dist = path.join(__dirname, '..', 'dist')
// A first build that fails on a lesson leaves the bundles without the course.
if (!['netsplit.cjs', 'cache.cjs', 'content'].every(name => fs.existsSync(path.join(dist, name)))) {
  // A package manager that skips install scripts leaves a copy that cannot be built where it is.
  process.stderr.write(
    'netsplit is not built yet. In a clone of its repository, run "npm ci" and then "npm start".\n' +
      'With pnpm, bunx or ignore-scripts, install the tarball that "npm ci && npm run build && npm pack" makes there.\n',
  )
  process.exit(2)
}
const { readCache, writeCache } = require(path.join(dist, 'cache.cjs'))

const KEPT_CACHES = 8
const WRITE_AFTER_MS = 5000

/** Early enough that V8 still holds the code of the start, late enough not to disturb it; at the latest at exit. */
const writeCacheOnce = (name, script) => {
  let written = false
  const write = () => {
    // A worker may have started after the flag below was set, and its cache would not fit the next start.
    if (!written && require('node:worker_threads').isMainThread)
      writeCache(name, () => script.createCachedData(), KEPT_CACHES)
    written = true
  }
  setTimeout(write, WRITE_AFTER_MS).unref()
  process.once('exit', write)
}

const run = () => {
  const bundle = path.join(dist, 'netsplit.cjs')
  // The build sees to it that the bundle is ASCII, which is read three times as fast.
  const source = fs.readFileSync(bundle, 'latin1')
  // The bundle begins with its own name, /*netsplit-VERSION-HASH*/: V8 compares no more of a source than its length.
  const name = source.slice(2, source.indexOf('*/'))
  // A cache holds only the functions that its run has called, so one made by `--version` would do little for the home
  // screen.
  const use = process.argv.length === 2 ? 'home' : 'command'
  const cache = `${name}-${use}-${process.version}-${process.platform}-${process.arch}.v8`
  const cachedData = readCache(cache)
  const parameters = ['exports', 'require', 'module', '__filename', '__dirname']
  // The wrapper is part of the source that a cache belongs to.
  const script = new vm.Script(`(function(${parameters}){${source}\n})`, { filename: bundle, cachedData })
  if (cachedData === undefined || script.cachedDataRejected) writeCacheOnce(cache, script)
  const program = { exports: {} }
  const load = require('node:module').createRequire(bundle)
  script.runInThisContext().call(program.exports, program.exports, load, program, bundle, path.dirname(bundle))
}

run()

// A lab that plays makes garbage that lives for some hundred events. Left alone, V8 lets the heap grow to several times
// what is in use. A code cache only fits the flags that it was made with, also the one for Node's own modules. So this
// waits until ours is written.
setTimeout(() => require('node:v8').setFlagsFromString('--heap-growing-percent=30'), WRITE_AFTER_MS).unref()
