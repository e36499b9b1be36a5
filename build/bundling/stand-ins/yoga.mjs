// Yoga's own entry loads its WebAssembly with top-level await. CommonJS lacks that, and every module that draws would
// have to be loaded asynchronously. With Emscripten's hook `instantiateWasm`, Yoga is ready when `loadYoga` returns.
import loadYoga from '../../../node_modules/yoga-layout/dist/binaries/yoga-wasm-base64-esm.js'
import wrapAssembly from '../../../node_modules/yoga-layout/dist/src/wrapAssembly.js'

// The package has the binary only as a data: URL inside this function.
const [, base64] = /;base64,([\w+/=]+)/.exec(String(loadYoga))

const assembly = {
  instantiateWasm: (imports, onInstance) => {
    onInstance(new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(base64, 'base64')), imports))
    return {}
  },
}
loadYoga(assembly)

export default wrapAssembly(assembly)
