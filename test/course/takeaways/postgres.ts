import { PGlite, types } from '@electric-sql/pglite'

/**
 * Starts PostgreSQL in this process. Like node-postgres, it returns `bigint` as a string. It has a single connection,
 * so transactions run one after the other, and never wait for a lock.
 */
export const startPostgres = (): Promise<PGlite> => PGlite.create({ parsers: { [types.INT8]: text => text } })
