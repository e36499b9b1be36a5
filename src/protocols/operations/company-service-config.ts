import {
  booleanOption,
  type ConfigOf,
  defineOptions,
  enumOption,
  nodeOption,
  numberOption,
  numberOrNullOption,
} from '../options.ts'

/**
 * The options of one service in a chain of services that different companies run. Options whose names end in H are in
 * hours. Points in time are counted from the start of the run, unless the option says otherwise.
 */
export const companyServiceOptions = defineOptions({
  next: nodeOption({
    default: '',
    doc: 'The next organisation that a request passes through; empty for the last one.',
  }),
  zoneH: numberOption({ min: -12, max: 14, default: 0, doc: 'How many hours its local time is ahead of UTC.' }),
  windowFromH: numberOption({
    min: 0,
    max: 24,
    default: 0,
    doc: 'When its maintenance window opens, in its local time.',
  }),
  windowToH: numberOption({
    min: 0,
    max: 24,
    default: 24,
    doc: 'When its maintenance window closes, in its local time.',
  }),

  plan: enumOption(['none', 'moment', 'dates', 'evidence'], {
    doc: 'How it gets from the old root to the new one: never, at an agreed moment, in steps on agreed dates, or in steps when its neighbours are seen to be ready.',
  }),
  momentH: numberOption({ min: 0, default: 24, doc: 'The hour of the agreed moment.' }),
  localTime: booleanOption({ default: false, doc: 'It takes the agreed moment to be in its local time.' }),
  onlyInWindow: booleanOption({ default: false, doc: 'It changes nothing outside its window, whatever was agreed.' }),
  expandH: numberOption({
    min: 0,
    default: 0,
    doc: 'With dates or evidence: from this hour on it may accept both roots.',
  }),
  presentH: numberOption({
    min: 0,
    default: 24,
    doc: 'With dates: from this hour on it presents the new certificate.',
  }),
  retireH: numberOption({
    min: 0,
    default: 48,
    doc: 'With dates: from this hour on it no longer accepts the old root.',
  }),
  quietH: numberOption({
    min: 0,
    default: 24,
    doc: 'With evidence: it drops the old root when no neighbour has presented it for this many hours.',
  }),
  oldEndsH: numberOption({ min: 0, default: 1000, doc: 'The hour at which certificates under the old root expire.' }),

  newDefaultH: numberOrNullOption({
    min: 0,
    default: null,
    doc: 'The hour at which it changes a default, and from then on refuses calls that write; null for never.',
  }),
  replyH: numberOption({ min: 0, default: 3, doc: 'How many working hours its support takes to answer a ticket.' }),
})

export type CompanyServiceConfig = ConfigOf<typeof companyServiceOptions>
