import { printable } from '../../check/wording.ts'

export interface Place {
  readonly file: string
  readonly line: number | null
}

/** A mistake that keeps code from being judged by the rules: it does not compile, throws, hangs or misuses the API. */
export interface Slip extends Place {
  readonly text: string
}

/** `pay-once.ts:8: sentence` */
export const slipText = ({ file, line, text }: Slip): string =>
  printable(`${file}${line === null ? '' : `:${line}`}: ${text}`)

/** A file cannot be used at all, so there is no verdict. */
export class UnusableCode extends Error {
  readonly slip: Slip

  constructor(slip: Slip) {
    super(slipText(slip))
    this.slip = slip
  }
}

/** Text that code has produced, as one line of limited length that cannot act on a terminal. */
export const excerpt = (text: string, longest = 200): string =>
  printable((text.length > longest ? `${text.slice(0, longest - 3)}...` : text).replace(/\s*\n\s*/g, ' '))
