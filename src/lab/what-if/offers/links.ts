import { groupBy } from '../../../kernel/group-by.ts'
import type { NodeId } from '../../../kernel/ids.ts'
import { displayNameOf } from '../../story/narrate-run.ts'
import { latencyOfLink } from '../numbers.ts'
import { partyOf } from '../people-outcomes.ts'
import type { Replay } from '../replay.ts'
import { castOf } from './cast.ts'
import { faultAction } from './machines.ts'
import { numberAction } from './number-actions.ts'
import type { Subject } from './offer.ts'
import { amountParameter } from './parameters.ts'

/** The pairs that exchange messages. The members of a crowd count as one. */
export const linkSubjects = (before: Replay): readonly Subject[] => {
  const { lab, spec } = before.view
  const { nodes, messages } = castOf(before)
  const talks = new Set(messages.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]))
  const parties = [
    ...groupBy(nodes, ({ id, kind }) => (kind === 'client' ? partyOf(lab, id) : displayNameOf(lab, id))),
  ].map(([name, members]) => ({ name, ids: members.map(({ id }): NodeId => id) }))
  return parties.flatMap((left, index) =>
    parties.slice(index + 1).flatMap((right): readonly Subject[] => {
      if (!left.ids.some(a => right.ids.some(b => talks.has(`${a} ${b}`)))) return []
      const link = { sides: [left.ids, right.ids], oneWay: false }
      const actions = [
        faultAction(before, {
          label: 'are cut off from each other',
          command: () => ({ verb: 'cut', ...link }),
        }),
        faultAction(before, {
          label: 'lose messages',
          amount: amountParameter('how many', 'share', 0.3),
          command: loss => ({ verb: 'link', ...link, set: { loss } }),
        }),
        numberAction(`${left.ids}|${right.ids}`, latencyOfLink(spec, left.ids[0]!, right.ids[0]!)),
      ]
      const name = `${left.name} and ${right.name}`
      return [{ who: 'two machines', which: name, name, actions }]
    }),
  )
}
