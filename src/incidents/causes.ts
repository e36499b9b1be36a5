import { DAILY_BACKUP, type RemedyName } from './shop.ts'

/**
 * The root cause of an incident in the simulated online shop. In its texts and scripts, `$db` stands for the affected
 * database node, such as `db2`, and `$others` for the remaining ones.
 */
export interface IncidentCause {
  readonly label: string
  readonly affects: 'carts' | 'payments'
  readonly faultScript: string
  /** If set, `faultScript` runs periodically, and these commands follow after `INTERMITTENT_FAULT_DURATION_MS`. */
  readonly intermittentEndScript?: string
  /** Shown under "Recent changes". Set only if an operator's action caused the incident. */
  readonly changeLogEntry?: string
  /** The recommended remedy. Others may work too, because the simulation decides whether the shop recovers. */
  readonly remedy: RemedyName
  /**
   * What else somebody who suspects this cause might try, and why it fails (null if it works too). The learner chooses
   * among these and `remedy`.
   */
  readonly otherRemedies: { readonly [name in RemedyName]?: string | null }
  readonly explanation: string
  /** Completes the sentence "Then …", which is shown to a learner who chose this cause by mistake. */
  readonly expectedEvidence: string
  readonly preventionAdvice: string
  /** The second tip gives away more than the first. */
  readonly tips: readonly [string, string]
  /** For an instructor to ask the learners. */
  readonly questions: readonly [string, string]
  readonly lesson: string
}

/** `netsplit incident 3` opens the third. The hard incidents are numbered after these, so the list must not change. */
export const INCIDENT_CAUSES: readonly IncidentCause[] = [
  {
    label: 'A db has crashed',
    affects: 'carts',
    faultScript: 'crash($db)',
    remedy: 'restart',
    otherRemedies: {
      webRetries: 'web first waits for $db to time out, so the second try comes late.',
      patientWeb: 'A dead db does not answer, however long web waits.',
      spareNetwork: 'A dead db is silent on any switch.',
      majorities: 'web still sends requests to the dead db.',
    },
    explanation:
      '$db crashed. web has no health checks, so it kept sending requests there. Nobody heard from $db, and its metrics stopped too.',
    expectedEvidence: 'one db would report no metrics at all',
    preventionAdvice: 'Let web check the health of the dbs and skip a silent one.',
    tips: [
      'Only some requests fail. Do the logs say what they have in common?',
      'Look at the machines. Does $db still report anything?',
    ],
    questions: [
      'What else could make a machine fall completely silent?',
      'How could web have coped without waking you?',
    ],
    lesson: 'failures/crash',
  },
  {
    label: "The bank's answers get lost",
    affects: 'payments',
    faultScript: 'cut(bank>pay)',
    intermittentEndScript: 'heal(bank|pay)',
    remedy: 'idempotencyKeys',
    otherRemedies: {
      noRetries: 'Without a retry, each lost answer fails a payment.',
      patientPay: 'A lost answer never comes, so pay still asks again.',
      retryBudget: 'A retry still charges again, and without one the payment fails.',
      moreRetries: 'The bank takes each retry for a new payment.',
    },
    explanation:
      "Some of the bank's answers were lost, so pay asked again and the bank charged again. Answers still get lost, but with a key the bank recognises a payment that it has made.",
    expectedEvidence: 'the bank would send more answers than pay receives',
    preventionAdvice: 'Never retry a payment without an idempotency key.',
    tips: [
      'Follow a bad payment in the traces. What does the bank do, and what does pay see?',
      'The bank answers at once, and pay still asks again. How could asking again be safe?',
    ],
    questions: ['What do customers see if pay never asks again?', 'How do you find and refund those who paid twice?'],
    lesson: 'fallacies/reliable',
  },
  {
    label: 'A link works one way only',
    affects: 'carts',
    faultScript: 'cut($db>web)',
    remedy: 'spareNetwork',
    otherRemedies: {
      replaceCard: 'The card works: the other dbs hear from $db.',
      webRetries: 'web first waits for $db to time out, so the second try comes late.',
      patientWeb: 'The answers are lost, so waiting longer does not bring them.',
      restart: 'The fault is on the way to web, and a reboot does not touch that.',
    },
    explanation:
      'Nothing got through from $db to web. To web that looked like a crash. But $db got every request and answered it, so even the writes that timed out were saved.',
    expectedEvidence: 'a db would answer web, and no answer would arrive',
    preventionAdvice: 'Check each db from web. Its own metrics looked healthy.',
    tips: [
      'web hears nothing from one db. Do the other dbs complain too?',
      'Look at the network. Compare the link to $db with the link back.',
    ],
    questions: [
      'What distinguishes this from a crash?',
      'What should a customer be told about a write that timed out?',
    ],
    lesson: 'failures/asymmetric-partition',
  },
  {
    label: 'A shared line is full',
    affects: 'carts',
    faultScript: DAILY_BACKUP.script,
    changeLogEntry: DAILY_BACKUP.description,
    remedy: 'throttleBackups',
    otherRemedies: {
      moreBandwidth: 'The backup takes the extra bandwidth too.',
      patientWeb: 'The requests wait in the same queue, whatever the timeout.',
      spareNetwork: 'The spare switch is behind the same full line.',
      webRetries: 'Every db is behind the same full line.',
    },
    explanation:
      "The backup ran without a rate limit, on the line that web uses to reach the dbs. Each small request waited behind the backup's data, while the dbs had little to do.",
    expectedEvidence: 'somebody would send close to 1000 kB/s',
    preventionAdvice: 'Give every bulk job a rate limit, or a line of its own.',
    tips: [
      'Is it one db or all of them? The traces show where the time goes.',
      'Look at the network. Who sends the most bytes?',
    ],
    questions: ['Why would more dbs not have helped?', 'Which jobs share a line with your own customers?'],
    lesson: 'fallacies/bandwidth',
  },
  {
    label: "A db's clock is wrong",
    affects: 'carts',
    faultScript: 'clock($db stepMs=-3000)',
    remedy: 'setClock',
    otherRemedies: {
      antiEntropy: 'Syncing compares the same wrong timestamps.',
      majorities: 'A majority also keeps the write with the later timestamp.',
      restart: 'The clock is just as wrong after the reboot.',
      replaceHardware: 'Nobody has set the clock, so it is still wrong.',
    },
    explanation:
      "$db's clock was 3 s behind. The write with the latest timestamp wins, so new writes at $db lost to older ones. Each of them still got an OK, and no machine saw an error.",
    expectedEvidence: 'a trace would jump by seconds between web and one db',
    preventionAdvice: 'Watch the clocks, and order writes without trusting them.',
    tips: [
      'Every message arrives. In the traces, which db took the writes that went missing?',
      'Read the times in a trace. Can $db get a request before web has sent it?',
    ],
    questions: [
      'Does the remedy bring back the writes that were lost?',
      'How could the dbs order writes without trusting their clocks?',
    ],
    lesson: 'base/conflict-resolution',
  },
  {
    label: 'Retries overload the bank',
    affects: 'payments',
    faultScript: 'pause(bank 2500)',
    remedy: 'retryBudget',
    otherRemedies: {
      longQueue: 'In a longer queue, the answers come even later.',
      patientPay: 'Some answers still come too late, so pay still asks again.',
      idempotencyKeys: 'Keys stop double charges, but the retries still fill the queue.',
      noRetries: null,
    },
    explanation:
      'The bank froze for 2.5 s, and a queue built up. After that each answer came too late, so pay asked again, which kept the queue full. The retries kept the outage going long after the freeze.',
    expectedEvidence: 'the bank would log a full queue',
    preventionAdvice: 'Use a retry budget and keys. With no retries, one lost answer fails a payment.',
    tips: [
      'Look at the machines. Compare the requests that pay gets with those that the bank gets.',
      'There are no more customers than before. Who makes the extra work?',
    ],
    questions: [
      'Why does the shop not recover when the freeze ends?',
      'Why is a retry budget safer than no retries at all?',
    ],
    lesson: 'fallacies/reliable',
  },
  {
    label: 'The dbs are partitioned',
    affects: 'carts',
    faultScript: 'cut($db|$others)',
    remedy: 'spareNetwork',
    otherRemedies: {
      majorities: '$db cannot reach a majority, so its requests fail.',
      antiEntropy: 'The syncs cannot cross the partition either.',
      replaceCard: 'The card works: $db still talks to web.',
      restart: 'The fault is between the dbs, and a reboot does not touch that.',
    },
    explanation:
      '$db was cut off from the other dbs, but web reached them all. Both sides kept answering from their own copies, so each side missed the writes of the other.',
    expectedEvidence: 'a db would still answer web, but reach no other db',
    preventionAdvice: 'Wait for a majority wherever an old answer does harm.',
    tips: [
      'Read the logs. Who complains about whom?',
      'Look at the network. What gets through between $db and the other dbs?',
    ],
    questions: [
      'What would customers see if reads and writes waited for a majority?',
      'For which of your data is an old answer worse than none?',
    ],
    lesson: 'cap/cp-or-ap',
  },
  {
    label: 'A db works too slowly',
    affects: 'carts',
    faultScript: 'slow($db 130)',
    remedy: 'replaceHardware',
    otherRemedies: {
      restart: 'After a reboot, the same machine is just as slow.',
      patientWeb: 'A longer timeout makes no answer faster.',
      webRetries: '$db answers before the timeout, so web tries no other.',
      moreBandwidth: 'The time is spent inside $db, and not on the line.',
    },
    explanation:
      "$db's hardware was failing, so everything it did took longer. Requests reached it quickly and then spent their time inside it. A restart leaves it on the same hardware.",
    expectedEvidence: 'one db would need over 100 ms by its own measure',
    preventionAdvice: 'Let web skip a db that is much slower than the others.',
    tips: [
      'Look at a few traces. Is the time spent between machines, or inside one?',
      'Look at the machines. How long does $db take, by its own measure?',
    ],
    questions: ['Would a health check have noticed?', 'Why can a slow machine do more harm than a dead one?'],
    lesson: 'failures/too-late',
  },
  {
    label: 'The bank has moved',
    affects: 'payments',
    faultScript: 'address(bank none)',
    remedy: 'refreshBankAddress',
    otherRemedies: {
      moreRetries: 'Every retry goes to the old address.',
      patientPay: 'Nobody answers at the old address, however long pay waits.',
      retryBudget: 'pay asks less often, but still at the old address.',
      idempotencyKeys: 'A key cannot help a request that never reaches the bank.',
    },
    explanation:
      'The bank moved to another address, and pay kept using the old one. The bank was healthy the whole time, but no request reached it.',
    expectedEvidence: 'no request would reach the bank',
    preventionAdvice: 'Look an address up again when nobody answers there.',
    tips: [
      'Look at the machines. Is the bank busy?',
      'The bank is up and gets nothing. Where does pay send its requests?',
    ],
    questions: ['How long do your services keep an address?', 'Who would tell you that a partner is about to move?'],
    lesson: 'fallacies/topology',
  },
  {
    label: 'A db misses some requests',
    affects: 'carts',
    faultScript: 'omit($db receive 0.7)',
    remedy: 'replaceHardware',
    otherRemedies: {
      spareNetwork: '$db drops the messages itself, on any switch.',
      webRetries: 'web first waits for $db to time out, so the second try comes late.',
      moreBandwidth: 'The line is not full. $db drops the messages itself.',
      restart: 'The faulty part is still there after a reboot.',
    },
    explanation:
      "$db's network card dropped most of what came in, whoever had sent it. $db answered the rest quickly, so its own metrics looked healthy.",
    expectedEvidence: "one db would get some of web's requests, but not all",
    preventionAdvice: 'Let web count the failures of each db and skip a bad one.',
    tips: [
      'Look at the network. Is everything lost, or only some of it?',
      '$db misses messages from every sender. What do all those messages pass through?',
    ],
    questions: [
      'Which counter would tell a bad network card from a bad cable?',
      'Why should you measure a service at its callers?',
    ],
    lesson: 'failures/omission',
  },
  {
    label: 'A route has become longer',
    affects: 'carts',
    faultScript: 'link($db|web latencyMs=80)',
    remedy: 'spareNetwork',
    otherRemedies: {
      moreBandwidth: 'More bandwidth does not shorten the way.',
      replaceCard: 'The time is spent on the way, and not in the card.',
      replaceHardware: 'The new machine is at the end of the same long route.',
      webRetries: '$db answers before the timeout, so web tries no other.',
    },
    explanation:
      'Messages between web and $db took a detour of 80 ms each way. Nothing was lost, and $db worked as fast as ever.',
    expectedEvidence: 'the link to one db would be slow in both directions',
    preventionAdvice: 'Measure the round trip to each db, and alert when it grows.',
    tips: [
      'Look at a few traces. Is the time spent between machines, or inside one?',
      '$db answers at once. How long do messages take in each direction?',
    ],
    questions: [
      'What if a page needed twenty such requests, one after the other?',
      'In a trace, how do you tell a long route from a wrong clock?',
    ],
    lesson: 'fallacies/latency',
  },
]
