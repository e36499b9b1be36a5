import { spawn, spawnSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'

/** A child process that synchronous code, such as the simulator, can talk to. It does not keep Node alive. */
export interface BlockingChild {
  write(text: string): void
  /** Waits for more output, which must be ASCII. Empty once the child has ended. */
  read(): string
  kill(): void
}

interface Command {
  readonly executable: string
  readonly args: readonly string[]
  readonly env: NodeJS.ProcessEnv
}

interface Pipe {
  readonly reader: number
  readonly writer: number
}

const openBothEnds = (fifo: string): Pipe => {
  // Opening one end would wait for the other.
  const both = openSync(fifo, 'r+')
  const pipe = { reader: openSync(fifo, 'r'), writer: openSync(fifo, 'w') }
  closeSync(both)
  return pipe
}

/** Node's own pipes never block, but a FIFO does. Empty if the system has none, or no writable temporary folder. */
const createBlockingPipes = (): readonly Pipe[] => {
  if (process.platform === 'win32') return []
  let folder = ''
  try {
    folder = mkdtempSync(join(tmpdir(), 'netsplit-'))
    const fifos = [join(folder, 'in'), join(folder, 'out')]
    return spawnSync('mkfifo', fifos).status === 0 ? fifos.map(openBothEnds) : []
  } catch {
    return []
  } finally {
    if (folder) rmSync(folder, { recursive: true, force: true })
  }
}

const spawnOnPipes = ({ executable, args, env }: Command, input: Pipe, output: Pipe): BlockingChild => {
  const child = spawn(executable, args, { env, stdio: [input.reader, output.writer, output.writer] })
  child.on('error', () => {}).unref()
  closeSync(input.reader)
  closeSync(output.writer)
  const buffer = Buffer.allocUnsafe(2 ** 16)
  return {
    write: text => {
      try {
        writeFileSync(input.writer, text)
      } catch {
        // The child has ended, and `read` will return its last words.
      }
    },
    read: () => buffer.toString('latin1', 0, readSync(output.reader, buffer)),
    kill: () => {
      // Node then stays to collect the exit status, so that no zombie is left.
      child.ref()
      child.kill('SIGKILL')
      closeSync(input.writer)
      closeSync(output.reader)
    },
  }
}

/** A thread evaluates this function's source text, so it must not refer to anything else in this file. */
const relay = (start: typeof spawn, command: Command, port: MessagePort, chunkCount: Int32Array): void => {
  const child = start(command.executable, command.args, { env: command.env, windowsHide: true })
  const forward = (chunk: Buffer | string): void => {
    port.postMessage(`${chunk}`)
    Atomics.add(chunkCount, 0, 1)
    Atomics.notify(chunkCount, 0)
  }
  for (const stream of [child.stdout, child.stderr]) stream.on('data', forward)
  child.stdin.on('error', () => {})
  child.on('error', () => forward('')).on('close', () => forward(''))
  port.on('message', text => child.stdin.write(text)).on('close', () => child.kill('SIGKILL'))
}

/** Windows has no signal that limits a child's CPU time. */
const MAX_SILENT_SECONDS = 30

export class SilentChildError extends Error {}

/** Works everywhere, but a round trip takes several times as long. */
const spawnBehindThread = (command: Command): BlockingChild => {
  const { port1: port, port2: remote } = new MessageChannel()
  const chunkCount = new Int32Array(new SharedArrayBuffer(4))
  const code = `(${relay})(require('node:child_process').spawn, ...require('node:worker_threads').workerData)`
  const workerData = [command, remote, chunkCount]
  new Worker(code, { eval: true, workerData, transferList: [remote], stdout: true, stderr: true }).unref()
  let readCount = 0
  return {
    write: text => port.postMessage(text),
    read: () => {
      for (let seconds = 0; Atomics.load(chunkCount, 0) === readCount; seconds++) {
        if (seconds > MAX_SILENT_SECONDS) throw new SilentChildError()
        Atomics.wait(chunkCount, 0, readCount, 1000)
      }
      readCount++
      return receiveMessageOnPort(port)!.message
    },
    kill: () => port.close(),
  }
}

export const spawnBlockingChild = (command: Command): BlockingChild => {
  const [input, output] = createBlockingPipes()
  return input && output ? spawnOnPipes(command, input, output) : spawnBehindThread(command)
}
