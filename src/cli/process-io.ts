import { createInterface } from 'node:readline'
import { getSystemErrorMap } from 'node:util'
import type { Io, OutputStream } from './io.ts'

export const createProcessIo = ({ interactive, unicode }: Pick<Io, 'interactive' | 'unicode'>): Io => ({
  stdout: createOutput(process.stdout),
  stderr: createOutput(process.stderr),
  stdin: {
    isTerminal: process.stdin.isTTY === true,
    read: readStdin,
    confirm,
  },
  now: () => performance.now(),
  onInterrupt: stop => {
    process.once('SIGINT', stop)
    return () => void process.off('SIGINT', stop)
  },
  env: process.env,
  interactive,
  unicode,
})

const createOutput = (stream: NodeJS.WriteStream): OutputStream => {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    // Node turns SIGPIPE into EPIPE, which only means that the reader has seen enough, as in `netsplit list | head`.
    // The command still finishes, because its exit code may be a verdict.
    if (error.code === 'EPIPE') return
    if (stream === process.stderr) process.exit(2)
    const [, reason = error.message] = getSystemErrorMap().get(error.errno ?? 0) ?? []
    process.stderr.write(`netsplit: cannot write to standard output: ${reason}\n`, () => process.exit(2))
  })
  return {
    isTerminal: stream.isTTY === true,
    columns: stream.columns,
    write: text => {
      stream.write(text)
    },
  }
}

const readStdin = async (limit: number): Promise<Buffer> => {
  const chunks: Buffer[] = []
  let total = 0
  for await (const chunk of process.stdin) {
    const bytes = Buffer.from(chunk)
    chunks.push(bytes)
    total += bytes.length
    if (total > limit) break
  }
  return Buffer.concat(chunks)
}

/** The end of input (ctrl+d) counts as no. */
const confirm = (question: string): Promise<boolean> =>
  new Promise(resolve => {
    const terminal = createInterface({ input: process.stdin, output: process.stderr })
    terminal.once('close', () => resolve(false))
    terminal.question(question, answer => {
      resolve(/^y(es)?$/i.test(answer.trim()))
      terminal.close()
    })
  })
