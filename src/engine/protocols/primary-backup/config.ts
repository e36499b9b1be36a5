import { booleanOption, type ConfigOf, defineOptions, enumOption, nodeOption, numberOption } from '../options.ts'
import { burstOptions } from '../shared/burst.ts'
import { awaitSyncOption } from '../shared/disk-sync.ts'

export const primaryBackupOptions = defineOptions({
  mode: enumOption(['asynchronous', 'semi-synchronous', 'synchronous'], {
    doc: 'A write is answered when the primary has it, when one backup has it too, or when every backup has it.',
  }),
  fallbackMs: numberOption({
    min: 0,
    default: 0,
    doc: 'Semi-synchronous: the primary falls back to asynchronous replication when no backup has acknowledged a write for this long; 0 for never.',
    whatIf: { label: 'longest wait for a backup', unit: 'ms', zero: 'no limit' },
  }),
  primary: nodeOption({
    default: '',
    doc: 'The node that is primary; if empty, the node with the shortest name, or the alphabetically first of several. To fail over by hand, change this option during a run.',
  }),
  failover: enumOption(['manual', 'automatic'], {
    doc: 'Who replaces a silent primary: you (`manual`), or the next backup by length of name and then alphabetically, which promotes itself without a vote (`automatic`).',
  }),
  promotes: enumOption(['by-name', 'furthest-ahead'], {
    doc: 'Automatic failover: who takes over. With `furthest-ahead`, the backups first compare their logs for one heartbeat and `compareMs`, as with Patroni.',
  }),
  needsMajority: booleanOption({
    default: false,
    doc: 'With `furthest-ahead`: a backup takes over only if a majority of all nodes, itself included, misses the primary and has no better log.',
  }),
  compareMs: numberOption({
    min: 0,
    default: 0,
    doc: 'With `furthest-ahead`: how long a round trip between two backups can take, if that is longer than a heartbeat.',
  }),
  heartbeatMs: numberOption({
    min: 0.001,
    default: 100,
    doc: 'How often the primary sends heartbeats.',
    whatIf: { label: 'time between heartbeats', unit: 'ms', mattersOn: 'leading' },
  }),
  // The failover timeout. No election takes place, but users' lab files depend on this key.
  electMs: numberOption({
    min: 0.001,
    default: 500,
    doc: 'Automatic failover: the next backup takes over when the primary has been silent for this long, the one after it at twice this time, and so on.',
    whatIf: { label: 'failover timeout', unit: 'ms', isMain: true, mattersOn: 'election' },
  }),
  selfDemoteMs: numberOption({
    min: 0,
    default: 0,
    doc: 'A primary stops serving clients when no backup has replied for this long, and resumes when one does; 0 for never.',
    whatIf: { label: 'time before stepping down', unit: 'ms', zero: 'never' },
  }),
  fencing: booleanOption({
    default: true,
    doc: 'Nodes refuse a primary of an earlier epoch and tell it so. Without this they obey whoever spoke last.',
  }),
  reads: enumOption(['primary', 'local', 'clean'], {
    doc: 'Who answers a read: the primary, or any node from its own copy, which may be stale. With `clean`, a backup answers unless it has an uncommitted write to the key.',
  }),
  rewindsOffline: booleanOption({
    default: false,
    doc: 'A deposed primary answers no read from its own copy until it has dropped the writes that the new primary lacks, as with `pg_rewind`.',
  }),
  readSees: enumOption(['committed', 'applied'], {
    doc: 'What a read at the primary sees: only writes that are replicated as the mode requires, or also those that may still be lost.',
  }),
  forward: booleanOption({
    default: false,
    doc: "Forward a client's request to the primary instead of redirecting the client.",
  }),
  callMs: numberOption({
    min: 0,
    default: 0,
    doc: "How long a node takes for each client's call. It works on one at a time, and replication does not wait for them.",
  }),
  ...burstOptions.declared,
  awaitSync: awaitSyncOption,
})

export type PrimaryBackupConfig = ConfigOf<typeof primaryBackupOptions>
