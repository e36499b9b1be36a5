// What Ink 6.8 and its packages need in order to start fast and to run for hours. Each plugin fails the build when its
// target no longer looks as expected; test/build/ compares the result with stock Ink.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'esbuild'
import { demanding, patch, standIn } from './patch.mjs'

const require = createRequire(import.meta.url)
const here = dirname(fileURLToPath(import.meta.url))
const fastWidth = join(here, '..', 'src', 'tui', 'width.ts')

const pathOf = target => new RegExp(`[\\\\/]${target.replaceAll('.', '\\.').replaceAll('/', '[\\\\/]')}$`)

/** A plugin that edits the named files by the given tables. */
const edits = (name, table) =>
  demanding(name, Object.keys(table), (build, met) => {
    for (const [target, replacements] of Object.entries(table)) {
      build.onLoad({ filter: pathOf(target) }, args => {
        met(target)
        return { loader: 'js', contents: patch(readFileSync(args.path, 'utf8'), args.path, replacements) }
      })
    }
  })

/** The devtools need top-level await, which a CommonJS bundle cannot have, and nobody connects them to a release. */
const noDevtools = edits('no-devtools', {
  'ink/build/reconciler.js': [
    ["await import('./devtools.js');", ''],
    ['await loadPackageJson()', '{}'],
  ],
})

/**
 * When a component throws, Ink shows the source around it. In a bundle that is a line of 500 kB, which takes a second to lay
 * out. The terminal layer reports the error instead.
 */
const noErrorOverview = edits('no-error-overview', {
  'ink/build/components/ErrorBoundary.js': [
    ["import ErrorOverview from './ErrorOverview.js';", ''],
    ['React.createElement(ErrorOverview, { error: this.state.error })', 'null'],
  ],
})

/**
 * Ink listens to every signal in order to unmount itself, and raises each one again, even those that Node ignores: a file
 * that may not grow (SIGXFSZ) would end the program. The terminal layer unmounts Ink.
 */
const noSignalExit = standIn('no-signal-exit', /^signal-exit$/, 'export default () => () => {};')

/** It asks other programs for the size of the terminal, and loads node:child_process for that. The terminal layer knows the size. */
const noTerminalSize = standIn(
  'no-terminal-size',
  /^terminal-size$/,
  'export default () => ({ columns: 80, rows: 24 });',
)

/** Yoga compiled in place. Stock Yoga fetches a data: URL, which loads the HTTP client of Node (58 ms). */
const synchronousYoga = demanding('synchronous-yoga', ['index', 'bytes'], (build, met) => {
  const binary = /base64,([A-Za-z0-9+/=]+)/
  build.onLoad({ filter: pathOf('yoga-layout/dist/src/index.js') }, args => {
    met('index')
    const contents = patch(readFileSync(args.path, 'utf8'), args.path, [
      [
        'const Yoga = wrapAssembly(await loadYoga());',
        `import wasm from 'yoga-wasm-bytes';
         const bindings = {instantiateWasm(imports, done) {
           const instance = new WebAssembly.Instance(new WebAssembly.Module(wasm), imports);
           done(instance);
           return instance.exports;
         }};
         loadYoga(bindings);
         const Yoga = wrapAssembly(bindings);`,
      ],
    ])
    return { loader: 'js', contents }
  })
  build.onLoad({ filter: pathOf('yoga-layout/dist/binaries/yoga-wasm-base64-esm.js') }, args => {
    met('bytes')
    const source = readFileSync(args.path, 'utf8')
    const base64 = binary.exec(source)?.[1] ?? ''
    if (base64 === '') throw new Error(`${args.path}: no WebAssembly found`)
    const contents = patch(source, args.path, [
      [`base64,${base64}`, 'base64,'],
      ['var _scriptDir = import.meta.url;', "var _scriptDir = '';"],
    ])
    return { loader: 'js', contents }
  })
  build.onResolve({ filter: /^yoga-wasm-bytes$/ }, args => ({
    path: 'yoga-wasm-bytes',
    namespace: 'yoga-wasm-bytes',
    pluginData: join(dirname(args.importer), '..', 'binaries', 'yoga-wasm-base64-esm.js'),
  }))
  build.onLoad({ filter: /.*/, namespace: 'yoga-wasm-bytes' }, args => {
    const bytes = binary.exec(readFileSync(args.pluginData, 'utf8'))?.[1]
    return { loader: 'js', contents: `export default Buffer.from(${JSON.stringify(bytes)}, 'base64')` }
  })
})

/** A plugin that puts what a file of ink/ exports in the place of a global. */
const replacedGlobal = (global, by, file) => ({
  name: `replaced-${global}`,
  setup({ initialOptions }) {
    initialOptions.define = { ...initialOptions.define, [global]: by }
    initialOptions.inject = [...(initialOptions.inject ?? []), join(here, 'ink', file)]
  },
})

/** The first Intl.Segmenter of a process costs 20 to 30 ms. Packages make one when they are loaded, and only emoji need it. */
const lazySegmenter = replacedGlobal('Intl.Segmenter', 'LazySegmenter', 'lazy-segmenter.mjs')

/** Node loads its whole performance API when `performance` is first used, which delays the start. */
const lightClock = replacedGlobal('performance', 'lightClock', 'clock.mjs')

/** All packages measure text as we do. The package string-width takes 30 to 60 ms to load, which only unusual text has to pay. */
const fastStringWidth = demanding('fast-string-width', ['ours', 'theirs'], (build, met) => {
  const lazy = join(here, 'ink', 'lazy-string-width.mjs')
  build.onResolve({ filter: /^string-width$/ }, ({ importer }) => {
    if (importer === lazy) return undefined
    met(importer === fastWidth ? 'ours' : 'theirs')
    return { path: importer === fastWidth ? lazy : join(here, 'ink', 'string-width.mjs') }
  })
})

/**
 * Ink takes every text of a frame apart into characters and puts the rows together from them, which takes 10 to 20 ms at 120x40. Texts
 * that lie side by side are joined as they are.
 */
const joinedRows = edits('joined-rows', {
  'ink/build/output.js': [
    [
      "import sliceAnsi from 'slice-ansi';",
      `import sliceAnsi from 'slice-ansi';
import { joinRows } from ${JSON.stringify(join(here, 'ink', 'join-rows.mjs'))};`,
    ],
    ['    get() {', '    get() {\n        const joined = joinRows(this);\n        if (joined) return joined;'],
  ],
})

/** Ink gives its context a new value with every frame, for which every Box and every Text of the screen is rendered again. */
const constantContext = edits('constant-context', {
  'ink/build/ink.js': [
    [
      '{ value: { isScreenReaderEnabled: this.isScreenReaderEnabled } }',
      '{ value: (this.accessibility ??= { isScreenReaderEnabled: this.isScreenReaderEnabled }) }',
    ],
  ],
})

/**
 * V8 reads a function over and over, once for every function around it, until somebody calls it. Most of React is one function of 280 kB
 * in another. Without the outer one, and in parentheses, which V8 takes for a call to come, it is read once.
 */
const reactReadOnce = demanding('react-read-once', ['reconciler'], (build, met) => {
  build.onResolve({ filter: /^react-reconciler$/ }, ({ resolveDir, kind }) =>
    build.resolve('react-reconciler/cjs/react-reconciler.production.js', { resolveDir, kind }),
  )
  build.onLoad({ filter: pathOf('react-reconciler/cjs/react-reconciler.production.js') }, args => {
    met('reconciler')
    const contents = patch(readFileSync(args.path, 'utf8'), args.path, [
      ['module.exports = function ($$$config) {', 'export default (function ($$$config) {'],
      ['  return exports;\n};\n', '  return exports;\n});\n'],
      ['module.exports.default = module.exports;', ''],
      ['Object.defineProperty(module.exports, "__esModule", { value: !0 });', ''],
    ])
    // Short names halve it. Our own code keeps its names, for the stack of an error.
    return { loader: 'js', contents: transformSync(contents, { minify: true }).code }
  })
})

/**
 * Every file that imports React would get a copy of it from esbuild, whose members are looked up in the original at each use, because React is
 * CommonJS. They all import one module instead, whose exports are variables.
 */
const reactAsModule = {
  name: 'react-as-module',
  setup(build) {
    build.onResolve({ filter: /^react(\/jsx-runtime)?$/ }, ({ path, kind, namespace, resolveDir }) =>
      kind === 'import-statement' && namespace !== 'react-as-module'
        ? { path, namespace: 'react-as-module', pluginData: resolveDir }
        : undefined,
    )
    build.onLoad({ filter: /.*/, namespace: 'react-as-module' }, ({ path, pluginData }) => ({
      contents: `import all from '${path}'; export default all; export const { ${Object.keys(require(path)).join(', ')} } = all`,
      resolveDir: pluginData,
    }))
  },
}

/** Without these Ink does not fit into a CommonJS bundle at all. */
export const bundlingPlugins = [noDevtools, synchronousYoga]

/** All that a bundle with Ink needs. */
export const inkPlugins = [
  ...bundlingPlugins,
  noErrorOverview,
  noSignalExit,
  noTerminalSize,
  lazySegmenter,
  lightClock,
  fastStringWidth,
  joinedRows,
  constantContext,
  reactReadOnce,
  reactAsModule,
]
