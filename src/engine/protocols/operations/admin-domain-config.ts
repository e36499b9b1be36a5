import {
  booleanOption,
  type ConfigOf,
  defineOptions,
  enumOption,
  nodeOption,
  numberOption,
  numberOrNullOption,
} from '../options.ts'

/** Options whose names end in H are in hours, and one second of a run stands for an hour. */
export const administrativeDomainOptions = defineOptions({
  next: nodeOption({
    default: '',
    doc: 'The next service that a request passes through; empty for the last one.',
  }),
  zoneH: numberOption({
    min: -12,
    max: 14,
    default: 0,
    doc: "How many hours the service's local time is ahead of UTC.",
  }),
  windowFromH: numberOption({
    min: 0,
    max: 24,
    default: 0,
    doc: "When the service's maintenance window opens, as an hour of the day in its local time.",
  }),
  windowToH: numberOption({
    min: 0,
    max: 24,
    default: 24,
    doc: "When the service's maintenance window closes, as an hour of the day in its local time.",
  }),

  plan: enumOption(['none', 'moment', 'dates', 'evidence'], {
    doc: 'The plan by which the service rotates from the old root CA to the new one: never, at an agreed `moment`, in steps on agreed `dates`, or in steps on `evidence` that its neighbours are ready.',
  }),
  momentH: numberOption({
    min: 0,
    default: 24,
    doc: 'With moment: the hour at which all services switch to the new root CA.',
    whatIf: { label: 'hour of the switch', unit: 'hours' },
  }),
  localTime: booleanOption({ default: false, doc: 'The service takes the agreed moment to be in its local time.' }),
  onlyInWindow: booleanOption({
    default: false,
    doc: 'The service changes nothing outside its maintenance window, whatever was agreed.',
  }),
  expandH: numberOption({
    min: 0,
    default: 0,
    doc: 'With dates or evidence: from this hour on the service may accept both root CAs.',
  }),
  presentH: numberOption({
    min: 0,
    default: 24,
    doc: 'With dates: from this hour on the service presents a certificate from the new root CA.',
    whatIf: { label: 'earliest hour for the new certificate', unit: 'hours' },
  }),
  retireH: numberOption({
    min: 0,
    default: 48,
    doc: 'With dates: from this hour on the service no longer accepts the old root CA.',
    whatIf: { label: 'earliest hour to drop the old root', unit: 'hours' },
  }),
  lateH: numberOption({ min: 0, default: 0, doc: 'Hours added to `expandH`, `presentH` and `retireH`.' }),
  quietH: numberOption({
    min: 0,
    default: 24,
    doc: 'With evidence: the service drops the old root CA when no neighbour has presented it for this many hours.',
    whatIf: { label: 'quiet time before the drop', unit: 'hours' },
  }),
  oldEndsH: numberOption({
    min: 0,
    default: 1000,
    doc: 'The hour at which certificates from the old root CA expire.',
    whatIf: { label: 'expiry of the old certificate', unit: 'hours' },
  }),

  newDefaultH: numberOrNullOption({
    min: 0,
    default: null,
    doc: 'The hour at which the service makes a breaking change: a stricter default setting, under which it refuses all writes; null for never.',
  }),
  replyH: numberOption({
    min: 0,
    default: 3,
    doc: "How many working hours the service's support takes to answer a ticket.",
    whatIf: { label: 'time to answer a ticket', unit: 'hours' },
  }),
  durableFix: booleanOption({
    default: false,
    doc: 'Once support has reverted the breaking change, it stays reverted after a restart.',
  }),
})

export type AdministrativeDomainConfig = ConfigOf<typeof administrativeDomainOptions>
