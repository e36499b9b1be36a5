// Every change that the build makes to a package. A patch must fix a fault, or save a tenth of the start or of a frame:
// `npm run bench patches` leaves out each in turn, and measures the CPU time of the main thread: for a warm start
// with a settings file (median of 21), and per frame, simulation included, while a sandbox gets two moves a second at
// 120x40.
import { fileURLToPath } from 'node:url'

// After an update, check that each patch of the package is still needed and still right, then change the version here.
const INK = { name: 'ink', version: '6.8.0' }
const YOGA = { name: 'yoga-layout', version: '3.2.1' }
const STRING_WIDTH = { name: 'string-width', version: '8.3.0' }
const SLICE_ANSI = { name: 'slice-ansi', version: '8.0.0' }
const ANSI_TOKENIZE = { name: '@alcalzone/ansi-tokenize', version: '0.2.5' }
const RESTORE_CURSOR = { name: 'restore-cursor', version: '4.0.0' }
const CONF = { name: 'conf', version: '15.1.0' }
const ATOMICALLY = { name: 'atomically', version: '2.1.1' }
const YAML = { name: 'yaml', version: '2.9.1' }

const pathOf = file => fileURLToPath(new URL(file, import.meta.url))

/** Ink loads the React devtools, which are not installed, with top-level await, which CommonJS does not have. */
const noDevtools = {
  name: 'no-devtools',
  edits: [
    {
      package: INK,
      file: 'build/reconciler.js',
      replace: [
        ["await import('./devtools.js');", ''],
        ['await loadPackageJson()', '{}'],
      ],
    },
  ],
}

/** Yoga fetches its WebAssembly from a data: URL with top-level await. This decodes and compiles it in place. */
const synchronousYoga = {
  name: 'synchronous-yoga',
  edits: [
    {
      package: YOGA,
      file: 'dist/binaries/yoga-wasm-base64-esm.js',
      replace: [['H="data:', 'H=loadYoga.dataUrl="data:']],
    },
    {
      package: YOGA,
      file: 'dist/src/index.js',
      replace: [
        [
          'const Yoga = wrapAssembly(await loadYoga());',
          `const bindings = {instantiateWasm(imports, done) {
             const wasm = Buffer.from(bindings.dataUrl.split(',')[1], 'base64');
             const instance = new WebAssembly.Instance(new WebAssembly.Module(wasm), imports);
             done(instance);
             return instance.exports;
           }};
           loadYoga(bindings);
           const Yoga = wrapAssembly(bindings);`,
        ],
      ],
    },
  ],
}

const WITHOUT_SIGNAL_EXIT = [["import signalExit from 'signal-exit';", 'const signalExit = () => () => {};']]

/**
 * Ink catches signals and raises them again, even those that Node ignores, so reaching a file size limit (SIGXFSZ)
 * would end the program. The terminal layer unmounts Ink and restores the cursor.
 */
const noSignalExit = {
  name: 'no-signal-exit',
  edits: [
    { package: INK, file: 'build/ink.js', replace: WITHOUT_SIGNAL_EXIT },
    { package: RESTORE_CURSOR, file: 'index.js', replace: WITHOUT_SIGNAL_EXIT },
  ],
}

/** conf's writer also raises signals again, which would end the program before the terminal is restored. */
const confWithoutSignals = {
  name: 'conf-without-signals',
  edits: [
    {
      package: ATOMICALLY,
      file: 'dist/utils/temp.js',
      replace: [["import whenExit from 'when-exit';", 'const whenExit = () => {};']],
    },
  ],
}

/**
 * conf reads the settings before the first frame. Its packages for schemas, migrations and encryption go unused.
 * Without this patch, a start takes a tenth longer.
 */
const leanConf = {
  name: 'lean-conf',
  edits: [
    {
      package: CONF,
      file: 'dist/source/index.js',
      replace: [
        ["import crypto from 'node:crypto';", ''],
        ["import { Ajv2020 as Ajv } from 'ajv/dist/2020.js';", ''],
        ["import ajvFormatsModule from 'ajv-formats';", ''],
        ["import semver from 'semver';", ''],
      ],
    },
  ],
}

/**
 * string-width is slow to load. Every package gets src/tui/width.ts instead, which loads it only for unusual text.
 * Without this patch, a start takes a third longer.
 */
const fastStringWidth = {
  name: 'fast-string-width',
  edits: [{ package: STRING_WIDTH, file: 'index.js' }],
  redirect: {
    imports: /^string-width$/,
    to: importer => {
      const lazy = pathOf('ink/lazy-string-width.mjs')
      if (importer === lazy) return undefined
      return importer === pathOf('../../src/tui/width.ts') ? lazy : pathOf('ink/string-width.mjs')
    },
  },
}

const createdOnFirstUse = segmenter => [
  [segmenter, `(real => ({ segment: text => (real ??= ${segmenter}).segment(text) }))()`],
]

/**
 * The first `Intl.Segmenter` is slow to create, and an ordinary frame needs none.
 * Without this patch, a start takes a tenth longer.
 */
const lazySegmenter = {
  name: 'lazy-segmenter',
  edits: [
    {
      package: SLICE_ANSI,
      file: 'tokenize-ansi.js',
      replace: createdOnFirstUse("new Intl.Segmenter(undefined, {granularity: 'grapheme'})"),
    },
    {
      package: ANSI_TOKENIZE,
      file: 'build/tokenize.js',
      replace: createdOnFirstUse('new Intl.Segmenter(undefined, { granularity: "grapheme" })'),
    },
  ],
}

/**
 * Ink splits every text into characters for each frame. Texts that lie side by side can be joined as they are.
 * Without this patch, a frame takes three times as long.
 */
const joinedRows = {
  name: 'joined-rows',
  edits: [
    {
      package: INK,
      file: 'build/output.js',
      replace: [
        [
          'import sliceAnsi',
          `import { joinRows } from ${JSON.stringify(pathOf('ink/join-rows.mjs'))}; import sliceAnsi`,
        ],
        ['    get() {', '    get() { const joined = joinRows(this); if (joined) return joined;'],
      ],
    },
  ],
}

/**
 * If LOG_TOKENS or LOG_STREAM is set, yaml prints what it parses amid the program's output. Reading the environment for
 * every token also takes a sixth of its time.
 */
const quietYaml = {
  name: 'quiet-yaml',
  edits: [
    { package: YAML, file: 'dist/parse/parser.js', replace: [['node_process.env.LOG_TOKENS', 'false']] },
    { package: YAML, file: 'dist/compose/composer.js', replace: [['node_process.env.LOG_STREAM', 'false']] },
  ],
}

/** Without these, the program cannot be bundled as CommonJS. */
export const bundlingPatches = [noDevtools, synchronousYoga]

export const patches = [
  ...bundlingPatches,
  noSignalExit,
  confWithoutSignals,
  quietYaml,
  leanConf,
  fastStringWidth,
  lazySegmenter,
  joinedRows,
]
