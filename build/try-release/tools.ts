import { existsSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { createSandbox, run, Skip } from './sandbox.ts'

const fetched = new Map<string, string>()

/** Installs a package from the user's registry under `scratch`, once, and returns the folder of its commands. */
export const fetchPackage = (scratch: string, name: string, version: string): string => {
  const spec = `${name}@${version}`
  const known = fetched.get(spec)
  if (known) return known
  const sandbox = createSandbox(scratch)
  // Bun and pnpm put their binaries in place with an install script.
  writeFileSync(join(sandbox.cwd, 'package.json'), JSON.stringify({ allowScripts: { [name]: true } }))
  const { status, stderr } = run(sandbox, ['npm', 'install', '--loglevel=error', '--no-engine-strict', spec])
  if (status !== 0)
    throw new Skip(`npm could not install ${spec} (${stderr.split('\n')[0]}); check your network and registry`)
  const commands = join(sandbox.cwd, 'node_modules', '.bin')
  fetched.set(spec, commands)
  return commands
}

/** The Node that an environment variable names, if it is set. */
const nodeNamedBy = (variable: string): string | undefined => {
  const value = process.env[variable]
  if (!value) return undefined
  const path = resolve(process.env.INIT_CWD ?? '.', value)
  if (!existsSync(path)) throw new Skip(`${path} does not exist; correct ${variable}`)
  return path
}

/** Installs conda-forge's Node for Windows under `scratch`, once. Undefined if micromamba is missing or fails. */
const condaNode = (scratch: string): string | undefined => {
  const prefix = join(scratch, 'windows-node')
  const node = join(prefix, 'node.exe')
  const create = ['micromamba', 'create', '--yes', '--quiet', '--override-channels', '--channel', 'conda-forge']
  if (!existsSync(node)) run(createSandbox(scratch), [...create, '--prefix', prefix, '--platform=win-64', 'nodejs=26'])
  return existsSync(node) ? node : undefined
}

/** A node.exe with npm beside it, as in the zip file from nodejs.org. */
export const windowsNode = (scratch: string): string => {
  const node = nodeNamedBy('WINDOWS_NODE') ?? condaNode(scratch)
  if (node) return node
  throw new Skip('micromamba is missing or has no Node 26 for Windows; set WINDOWS_NODE to node.exe from nodejs.org')
}
