import { type Instance, render } from 'ink'
import { createElement, type ReactElement } from 'react'
import { ErrorBoundary } from './error-boundary.ts'
import { InkInput } from './ink-input.ts'
import type { Terminal } from './open-terminal.ts'

/** Ink gets only the keys of its menus. The app handles all other input without it. */
export interface TerminalRenderer {
  /** The first call draws at once. After that, calls in one turn of the event loop share a frame. */
  render(element: ReactElement): void
  /** Passes `up`, `down` or `enter` to the Ink menu that is shown, which cannot read the terminal itself. */
  pressMenuKey(key: string): void
}

export const createInkRenderer = (terminal: Terminal): TerminalRenderer => {
  let ink: Instance | undefined
  let pending: ReactElement | undefined
  let closed = false
  const input = new InkInput()
  terminal.onClose(() => {
    closed = true
    ink?.unmount()
  })
  const draw = (): void => {
    const element = pending
    pending = undefined
    if (closed || element === undefined) return
    if (ink) ink.rerender(element)
    else ink = mount(element, terminal, input)
  }
  return {
    render: element => {
      const scheduled = pending !== undefined
      pending = createElement(ErrorBoundary, { onError: terminal.crash }, element)
      if (!ink) draw()
      else if (!scheduled) setImmediate(draw)
    },
    pressMenuKey: key => {
      // ink-select-input acts on the entries and the cursor of its last render.
      draw()
      input.press(key)
    },
  }
}

const mount = (element: ReactElement, terminal: Terminal, input: InkInput): Instance => {
  const instance = render(element, {
    // `FrameStream` implements the part of a stream that Ink uses.
    stdout: terminal.frames as unknown as NodeJS.WriteStream,
    stdin: input as unknown as NodeJS.ReadStream,
    // In debug mode Ink writes whole frames without throttling, and `FrameStream` works out what changed.
    debug: true,
    isScreenReaderEnabled: terminal.capabilities.screenReader,
    exitOnCtrlC: false,
    patchConsole: false,
  })
  instance.waitUntilExit().catch((error: unknown) => terminal.crash(error))
  return instance
}
