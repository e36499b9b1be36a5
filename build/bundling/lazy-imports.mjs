// The start needs only the home screen and the lessons. The modules below are evaluated when one of their names is
// first used instead. That happens synchronously, so the code that imports them need not know. It only must not use
// such a name at its top level, which test/e2e/start.slow.test.ts checks.
import { dirname, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

const SCREENS = ['atlas', 'design', 'exercise', 'incident', 'progress', 'quiz', 'sandbox', 'what-if']

const FOLDERS = ['design', 'incidents', 'exercise', 'course/generated', ...SCREENS.map(name => `tui/screens/${name}`)]

const PACKAGES = /^(node:child_process|node:readline|jsonc-parser)$/

const SRC = fileURLToPath(new URL('../../src', import.meta.url))
const placeOf = file => `./${relative(SRC, file).replaceAll('\\', '/')}`
const isInFolders = place => FOLDERS.some(folder => place.startsWith(`./${folder}/`))

/** Only where the start would follow the import, because a lazy module costs it a little. Home counts incidents. */
const isLazy = (from, to) =>
  from.startsWith('./incidents/')
    ? to.startsWith('./design/')
    : from.startsWith('./tui/') && !isInFolders(from) && isInFolders(to)

/**
 * esbuild turns each use of a name from a CommonJS module into a property access, on an object that has the module's
 * prototype. After the first access, that object has the property itself.
 */
const lazyModule = path => `
  module.exports = Object.create(new Proxy({}, {
    get(_, name, imported) {
      if (name === '__esModule') return false
      const value = require(${JSON.stringify(path)})[name]
      Object.defineProperty(imported, name, { value })
      return value
    },
  }))`

/** The esbuild plugin. */
export const lazyImports = {
  name: 'lazy-imports',
  setup({ onResolve, onLoad }) {
    const lazily = (path, kind) => (kind === 'import-statement' ? { path, namespace: 'lazy' } : undefined)
    onResolve({ filter: PACKAGES }, ({ path, kind }) => lazily(path, kind))
    onResolve({ filter: /^\.\.\/.*\.tsx?$/ }, ({ path, importer, kind }) => {
      const [from, to] = [importer, resolve(dirname(importer), path)].map(placeOf)
      return isLazy(from, to) ? lazily(to, kind) : undefined
    })
    onLoad({ filter: /./, namespace: 'lazy' }, ({ path }) => ({ contents: lazyModule(path), resolveDir: SRC }))
  },
}
