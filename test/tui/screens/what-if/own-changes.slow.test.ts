import { expect, it } from 'vitest'
import { answeredTrial } from './stories.ts'

const ACID = 'base/acid-or-base one-after-the-other'
const CLOCKS = 'challenges/physical-clocks open-then-shut'
const PARTITION = 'cap/partition-tolerance the-line-is-repaired'
const TRIP = 'onward/transactions both-or-neither'

it.each([
  ['a moment after the set-up has its time', PARTITION, 'h 2 down enter p 6 down 0 . 1 5 enter', /at 150 ms/, /start/],
  ['a replica that is cut off keeps its client', PARTITION, 'h 2 down enter p', /Oslo is cut off/, /Alice cannot/],
  ['a fault elsewhere is no cure', PARTITION, 'h enter enter down down down enter', / {3}0.70 The network/, /Before,/],
  ["a writer's read is called a read", PARTITION, 'a', /Alice reads again/, /asks again/],
  [
    'an endless run says how far it got',
    TRIP,
    'k 3 enter down down enter down 2 s enter down left left',
    /free \(so far\)/,
    /not reached/,
  ],
  ['a list names any result that changes', TRIP, 'k', /Room in the end: locked/, /as before/],
  ['timestamps that look equal are told apart', CLOCKS, 'n 3 5 0 enter', /open 1.05 +shut 1.05.*1 ms higher/s, /tie/],
  [
    'a retry is drawn beside the write to beat',
    CLOCKS,
    'a down enter down 2 . 2 enter',
    /open 1.15 +shut 2.05/,
    /―shut/,
  ],
  ['a freeze has a beginning and an end', ACID, '1', /─\[frozen +\].*✗ aborted.*retry +● reads \$40/s, /─ frozen/],
  ['a refusal hides no payout', ACID, 'a', /Alice +─.*1 of 2 paid/, /Alice +─.*refused/],
  ['a frozen database is not written', ACID, 'k enter right', /database in the city/, /writes \$40/],
  ['a late answer has the old balance', ACID, 'd 4 right', /reads \$100.*aborted/, /reads \$40.*aborted/],
  ['a lone database has no copies', ACID, 'k', /database down/, /no copy/],
  ['a lone database has no replication delay', ACID, 'n', /clients' timeout/, /replication/],
  ['a commit is named', ACID, 'd down down down down', /Alice's commit/, /\d Alice's request/],
])('%s', (_, place, keys, right, wrong) => {
  const trial = answeredTrial(...place.split(' '))
  for (const key of keys.split(' ')) trial.press(key).play()
  expect(trial.rows.join('\n')).toMatch(right)
  expect(trial.rows.join('\n')).not.toMatch(wrong)
})
