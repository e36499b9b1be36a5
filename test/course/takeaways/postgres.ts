import { PGlite, types } from '@electric-sql/pglite'

let started: Promise<PGlite> | undefined

/**
 * PostgreSQL in this process, without tables. Starting it takes seconds, so test files share it. Like node-postgres, it
 * returns `bigint` as a string. It has a single connection, so transactions run one after the other, and never wait for
 * a lock.
 */
export const emptyPostgres = async (): Promise<PGlite> => {
  started ??= PGlite.create({ parsers: { [types.INT8]: text => text } })
  const postgres = await started
  await postgres.exec('DROP SCHEMA public CASCADE; CREATE SCHEMA public')
  return postgres
}
