import { writeSync } from 'node:fs'

/**
 * Switches to the alternate screen, turns on bracketed paste, turns off auto-wrap, hides the cursor and clears the
 * screen.
 */
const ENTER_SEQUENCE = '\x1b[?1049h\x1b[?2004h\x1b[?7l\x1b[?25l\x1b[H\x1b[2J'
/**
 * Ends any unfinished synchronized update, and restores the modes that `ENTER_SEQUENCE` changed. It erases the frame
 * first, because some terminals have no alternate screen, such as GNU screen with its defaults.
 */
const LEAVE_SEQUENCE = '\x1b[?2026l\x1b[?2004l\x1b[m\x1b[H\x1b[J\x1b[?7h\x1b[?25h\x1b[?1049l'

/** Turns on the reporting of mouse buttons, with decimal coordinates (SGR mode). */
const MOUSE_ON = '\x1b[?1000h\x1b[?1006h'
const MOUSE_OFF = '\x1b[?1006l\x1b[?1000l'

/** The exit code is 128 plus the signal's number. */
const FATAL_SIGNALS = { SIGINT: 2, SIGTERM: 15, SIGHUP: 1 } as const

/**
 * How long `suspend` waits for SIGCONT before it resumes anyway. If no shell controls the job, SIGTSTP is ignored and
 * no SIGCONT ever follows.
 */
const STOP_TIMEOUT_MS = 100

interface RawInput {
  setRawMode?(raw: boolean): unknown
}

export interface TerminalGuardOptions {
  readonly stdin: RawInput
  /** False for a screen reader, which stays on the normal screen but still needs raw mode and the clean-up on exit. */
  readonly usesAlternateScreen: boolean
  /** Not called when the program is only suspended, or lends the terminal to an editor. */
  readonly beforeLeave: () => void
  /** Called in raw mode, whenever the terminal is about to go to the shell or an editor. */
  readonly beforeRelease: () => void
  /** Called when the program has the terminal again, after being suspended or after lending it to an editor. */
  readonly onResume: () => void
  /** Called with any uncaught error, after the screen has been restored. Must end the process. */
  readonly onCrash: (error: unknown) => void
}

/**
 * Owns the terminal while the program draws on it, and restores it on every way out: `leave`, process.exit, an uncaught
 * error, SIGINT, SIGTERM, SIGHUP and ctrl+z.
 */
export class TerminalGuard {
  readonly #options: TerminalGuardOptions
  #state: 'inactive' | 'active' | 'suspended' = 'inactive'
  #isDisconnected = false
  #reportsMouse = false
  #ignoresInterrupts = false

  constructor(options: TerminalGuardOptions) {
    this.#options = options
  }

  readonly #onExit = (): void => this.leave()
  readonly #onUncaughtError = (error: unknown): void => {
    this.leave()
    this.#options.onCrash(error)
  }
  readonly #onFatalSignal = (signal: NodeJS.Signals): void => {
    if (signal === 'SIGINT' && this.#ignoresInterrupts) return
    this.leave()
    this.exit(128 + (FATAL_SIGNALS[signal as keyof typeof FATAL_SIGNALS] ?? 0))
  }
  readonly #onSuspendSignal = (): void => this.suspend()

  enter(): void {
    if (this.#state !== 'inactive') return
    process.on('exit', this.#onExit)
    process.on('uncaughtException', this.#onUncaughtError)
    process.on('unhandledRejection', this.#onUncaughtError)
    for (const signal of Object.keys(FATAL_SIGNALS)) process.on(signal, this.#onFatalSignal)
    process.on('SIGTSTP', this.#onSuspendSignal)
    this.#acquire()
  }

  leave(): void {
    const state = this.#state
    if (state === 'inactive') return
    this.#state = 'inactive'
    this.#options.beforeLeave()
    if (state === 'active') this.#release()
    process.off('exit', this.#onExit)
    process.off('uncaughtException', this.#onUncaughtError)
    process.off('unhandledRejection', this.#onUncaughtError)
    for (const signal of Object.keys(FATAL_SIGNALS)) process.off(signal, this.#onFatalSignal)
    process.off('SIGTSTP', this.#onSuspendSignal)
  }

  /**
   * Ends the process. Call it after `leave`. Node's normal exit queries the terminal's modes, and aborts with a core
   * dump if the terminal has disconnected. In that case the process kills itself instead, which is safe because
   * everything worth keeping is already on disk.
   */
  exit(code: number): never {
    if (this.#isDisconnected) process.kill(process.pid, 'SIGKILL')
    process.exit(code)
  }

  /**
   * Restores the terminal and suspends the whole job, as ctrl+z does outside raw mode. Resumes on SIGCONT. Does nothing
   * on Windows.
   */
  suspend(): void {
    if (this.#state !== 'active' || process.platform === 'win32') return
    this.#state = 'suspended'
    this.#release()
    // Without a handler, the signal suspends this process. It is sent to the whole process group, because npx or npm
    // may sit between the shell and us and must stop too.
    process.off('SIGTSTP', this.#onSuspendSignal)
    let resumeTimer: NodeJS.Timeout | undefined
    const resume = (): void => {
      clearTimeout(resumeTimer)
      process.off('SIGCONT', resume)
      if (this.#state !== 'suspended') return
      process.on('SIGTSTP', this.#onSuspendSignal)
      this.#acquire()
      this.#options.onResume()
    }
    process.on('SIGCONT', resume)
    process.kill(0, 'SIGTSTP')
    resumeTimer = setTimeout(resume, STOP_TIMEOUT_MS)
  }

  /** `use` runs another program, such as an editor, and blocks until it exits. */
  lend<Result>(use: () => Result): Result {
    this.#release()
    // Ctrl+z in the editor has to suspend netsplit too, or the shell would never get the terminal back. Our handler
    // cannot run while `use` blocks. Removing it restores the signal's default action, which suspends the process.
    process.off('SIGTSTP', this.#onSuspendSignal)
    // Ctrl+c and ctrl+\ signal the whole job, but are meant for the editor or for a command that it runs.
    const ignore = (): void => {}
    this.#ignoresInterrupts = true
    process.on('SIGQUIT', ignore)
    try {
      return use()
    } finally {
      // Node delivers those signals when its event loop next polls, which it has done by the second turn from now.
      setImmediate(() =>
        setImmediate(() => {
          this.#ignoresInterrupts = false
          process.off('SIGQUIT', ignore)
        }),
      )
      process.on('SIGTSTP', this.#onSuspendSignal)
      this.#acquire()
      this.#options.onResume()
    }
  }

  /** Reporting is always off while a shell or an editor has the terminal. */
  setMouseReporting(on: boolean): void {
    if (on !== this.#reportsMouse && this.#state === 'active') write(on ? MOUSE_ON : MOUSE_OFF)
    this.#reportsMouse = on
  }

  /** Writes a query, unless another program has the terminal and would get the reply. Returns whether it did. */
  query(sequence: string): boolean {
    return this.#state === 'active' && write(sequence)
  }

  #acquire(): void {
    this.#state = 'active'
    write(this.#options.usesAlternateScreen ? ENTER_SEQUENCE : '')
    if (this.#reportsMouse) write(MOUSE_ON)
    setRaw(this.#options.stdin, true)
  }

  #release(): void {
    this.#options.beforeRelease()
    setRaw(this.#options.stdin, false)
    if (this.#reportsMouse) write(MOUSE_OFF)
    this.#isDisconnected = !write(this.#options.usesAlternateScreen ? LEAVE_SEQUENCE : '\r')
  }
}

/** This fails only when the terminal has disconnected, and then there is nothing to restore. */
const setRaw = (stdin: RawInput, raw: boolean): void => {
  try {
    stdin.setRawMode?.(raw)
  } catch {}
}

const MAX_WRITE_ATTEMPTS = 1000

/**
 * Synchronous, because the process may end right afterwards. Returns whether the terminal still seems to be connected;
 * EAGAIN only means that it is busy.
 */
const write = (text: string): boolean => {
  for (let attempt = 0; attempt < MAX_WRITE_ATTEMPTS && text !== ''; attempt++) {
    try {
      writeSync(1, text)
      return true
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') return false
    }
  }
  return true
}
