import { isMainThread } from 'node:worker_threads'
import type { GlobalOptions } from './cli/actions.ts'
import { processIo } from './cli/process-io.ts'
import { runCli } from './cli/run-cli.ts'
import { statusLine } from './cli/status-line.ts'
import { version } from './cli/version.ts'
import { actionsOf } from './cli/wiring.ts'
import { capabilitiesOfProcess } from './tui/terminal/capabilities.ts'

/** The command line, put together out of the layers. */
const main = async (): Promise<void> => {
  if (!isMainThread) {
    const { beWorker } = await import('./tutor/all-cores.ts')
    return beWorker()
  }
  const io = processIo(capabilitiesOfProcess())
  const actions = (options: GlobalOptions) => {
    const found = capabilitiesOfProcess(options.ascii)
    return actionsOf(options, { ...found, colour: found.colour && options.color }, statusLine(io.stderr), text =>
      io.stderr.write(`netsplit: ${text}\n`),
    )
  }
  process.exitCode = await runCli(process.argv.slice(2), { version, actions }, io)
}

void main()
