import { memoizeWeakly } from '../../../kernel/memoize-last.ts'
import type { Replay } from '../replay.ts'
import { linkSubjects } from './links.ts'
import { machineSubjects } from './machines.ts'
import { messageSubjects } from './messages.ts'
import type { Subject } from './offer.ts'
import { pageFaultSubjects } from './page-faults.ts'
import { peopleSubjects } from './people.ts'

const switchSubjects = ({ baseline, view }: Replay): readonly Subject[] =>
  baseline.switches.map(({ name: knob, label, values }) => {
    const current = values.findIndex(({ name }) => name === view.initialSettings[knob])
    const describe = (index: number): string => values[index]!.label
    const value = {
      row: 'value',
      kind: 'other' as const,
      values: [...values.keys()],
      initial: (current + 1) % values.length,
      original: describe(current),
      describe,
    }
    return {
      who: 'a switch',
      which: label,
      name: `the switch "${label}"`,
      actions: [
        {
          label: 'has another value',
          phrase: 'is set to',
          parameters: [value],
          change: ([index = current]) =>
            index === current ? [] : [{ kind: 'switch', knob, value: values[index]!.name }],
        },
      ],
    }
  })

/** In the order of the row "who". */
const KINDS_OF_SUBJECT = [
  machineSubjects,
  peopleSubjects,
  pageFaultSubjects,
  linkSubjects,
  messageSubjects,
  switchSubjects,
]

/** Everything that can be changed in a story. */
export const subjectsOf = memoizeWeakly((before: Replay): readonly Subject[] =>
  KINDS_OF_SUBJECT.flatMap(subjects => subjects(before)).filter(({ actions }) => actions.length > 0),
)
