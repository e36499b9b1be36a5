import { expect } from 'vitest'
import { databaseOf } from '../harness/fakes.ts'
import type { Protocol } from '../harness/protocol.ts'

const queriesOn = ({ query }) => {
  const first = async (sql, ...values) => (await query(sql, values)).rows[0]
  return {
    lockAccount: account => first('SELECT * FROM accounts WHERE id = $1 FOR UPDATE', account),
    findReceipt: (account, key) => first('SELECT * FROM receipts WHERE account = $1 AND key = $2', account, key),
    debit: (account, cents) => first('UPDATE accounts SET debited = debited + $2 WHERE id = $1', account, cents),
    saveReceipt: ({ account, key, cents }) =>
      first('INSERT INTO receipts VALUES ($1, $2, $3) RETURNING *', account, key, cents),
  }
}

export const start: Protocol[] = [
  {
    places: ['start/one-click/to-remember'],
    promise: 'charges each key once, and repeats its receipt',
    assumes: ['other charges must now wait'],
    timeouts: 'a database call fails if it takes too long',
    scene: async world => {
      const { machine, together, retry, settle } = world
      const { db, rowsOf } = databaseOf(
        world,
        `CREATE TABLE accounts (id, debited); INSERT INTO accounts VALUES ('alice', 0);
         CREATE TABLE receipts (account, key, cents)`,
      )
      const bank = machine('bank', { db: { transaction: work => db.transaction(tx => work(queriesOn(tx))) } })
      const pay = key => async () =>
        expect(await retry(() => bank.charge('alice', key, 30))).toEqual({ account: 'alice', key, cents: 30 })
      await together(pay('a'), pay('a'), pay('b'))
      await settle()
      expect(rowsOf('SELECT debited FROM accounts')).toEqual([{ debited: 60 }])
    },
  },
]
