import { type ConfigOf, defineOptions, enumOption, numberOption } from '../options.ts'

export const pbftOptions = defineOptions({
  timeoutMs: numberOption({
    min: 0.001,
    default: 300,
    doc: 'How long a replica waits for a request to be executed before it starts a view change. The timeout doubles each time.',
    whatIf: { label: 'timeout for a view change', unit: 'ms', isMain: true },
  }),
  statusMs: numberOption({
    min: 0,
    default: 150,
    doc: 'How often a replica reports its progress, so that the others send what it has missed; 0 for never.',
  }),
  checkpointEvery: numberOption({
    integer: true,
    min: 1,
    default: 8,
    doc: 'The number of requests between checkpoints.',
  }),
  /**
   * `quorum-2f`: quorums are one vote smaller than required. `no-commit`: a request is executed as soon as it is
   * prepared. `forget-prepared`: view changes carry no prepared requests. Each violates safety in a different way.
   * `quorum-all`: a quorum needs every replica, which is safe, but lets one faulty replica stop all progress.
   */
  breakRule: enumOption(['none', 'quorum-2f', 'no-commit', 'forget-prepared', 'quorum-all'], {
    doc: 'A rule of PBFT to break on purpose: a quorum that is one vote short, no commit phase, view changes that forget what was prepared, or a quorum of all replicas.',
  }),
})

export type PbftConfig = ConfigOf<typeof pbftOptions>
