import type { MigrationLog, YamlKeyPath } from '../migration-log.ts'

/** Keyed by the legacy format's numbers. A number that is missing here has no counterpart today. */
const NAMES: Readonly<Record<string, string>> = {
  M1: 'pick-two-of-three',
  M2: 'consistent-stores-stop',
  M3: 'up-means-available',
  M4: 'copies-are-always-equal',
  M5: 'careful-writes-are-enough',
  M6: 'one-kind-of-consistency',
  M7: 'consistency-costs-nothing-without-a-cut',
  M11: 'copies-soon-agree',
  M13: 'no-answer-means-not-done',
  M14: 'tcp-is-enough',
  M15: 'retry-is-harmless',
  M28: 'partition-means-split-brain',
  M29: 'both-sides-have-a-leader',
  M30: 'four-survive-more-than-three',
  M31: 'hearing-means-being-heard',
  M32: 'one-way-cuts-lose-writes',
  M33: 'messages-find-a-detour',
  M34: 'crashes-are-noticed',
  M35: 'restarting-is-enough',
  M36: 'one-spare-is-enough',
  M37: 'running-machines-lose-nothing',
  M38: 'checksums-find-what-is-missing',
  M39: 'only-networks-lose-messages',
  M40: 'late-is-harmless',
  M41: 'early-is-harmless',
  M42: 'nothing-can-be-late',
  M43: 'only-hackers-cause-wrong-data',
  M44: 'three-outvote-a-liar',
  M46: 'good-networks-lose-nothing',
  M47: 'rare-faults-do-not-matter',
  M48: 'retries-cost-nothing',
  M49: 'remote-calls-are-like-local-calls',
  M50: 'bandwidth-shortens-the-trip',
  M51: 'one-number-for-every-network',
  M52: 'other-traffic-does-not-matter',
  M53: 'full-lines-are-only-slow',
  M54: 'compression-always-helps',
  M55: 'inside-means-trusted',
  M56: 'encrypted-means-safe',
  M57: 'signed-means-new',
  M58: 'registries-know-who-is-alive',
  M59: 'dns-changes-at-once',
  M60: 'addresses-belong-to-one-service',
  M61: 'all-can-switch-at-once',
  M62: 'green-means-users-are-fine',
  M63: 'contracts-repair-faults',
  M64: 'packing-data-is-free',
  M65: 'traffic-inside-the-cloud-is-free',
  M66: 'same-protocol-same-behaviour',
  M67: 'both-ends-have-the-same-version',
  M68: 'ping-proves-the-path',
  M69: 'only-the-content-is-sent',
}

export const migrateMisconceptions = (
  numbers: readonly string[],
  log: MigrationLog,
  path: YamlKeyPath,
): readonly string[] =>
  numbers.flatMap(number => {
    if (Object.hasOwn(NAMES, number)) return NAMES[number] ?? []
    log.addNotice(
      'display-changed',
      path,
      `the misconception ${number} has no name today, so the review does not explain it`,
    )
    return []
  })
