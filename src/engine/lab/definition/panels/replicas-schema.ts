import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const replicasPanelSchema = z.strictObject({
  kind: z
    .literal('replicas')
    .describe('Two or three replicas side by side, with their values, their messages and any partition between them.'),
  title: z.string().min(1).describe('The heading.'),
  aside: liveLabelSchema.describe('A live label at the right end of the heading.').optional(),
  nodes: z.string().min(1).describe('The replicas from left to right, with those nearest to each other side by side.'),
  holds: liveLabelSchema.describe('The live label in each box; `*` is the replica.'),
  lines: z
    .array(liveLabelSchema)
    .describe('Further live labels in each box, instead of an overwritten value.')
    .optional(),
  overwritten: z
    .string()
    .min(1)
    .describe('A key whose last overwritten value stays in the box, struck through.')
    .optional(),
  timestamps: z
    .boolean()
    .describe('With `overwritten`: adds the timestamps that last write wins compares, where they fit.')
    .optional(),
  roles: z
    .boolean()
    .describe("Adds a line with each replica's role, or the time left until it tries to take over.")
    .optional(),
  standIns: z
    .record(z.string(), z.string())
    .describe('By replica: the client to whom its wires lead in a run `without` it.')
    .optional(),
  heard: liveLabelSchema
    .describe(
      "In a box that lies in fog: what the learner's machine has heard from that replica, such as `{n1.peer-*}`.",
    )
    .optional(),
  roundTrips: z
    .boolean()
    .describe(
      'Labels idle wires with their median round trip, puts reads on them too, and keeps them above `requests`.',
    )
    .optional(),
  above: z
    .record(z.string(), z.array(liveLabelSchema))
    .describe('Live labels above a box, one per line, by replica.')
    .optional(),
  requests: z
    .array(
      z.strictObject({
        of: z
          .string()
          .min(1)
          .describe('A client that is `at` one of the replicas. A run without this client has no such row.'),
        kind: z.enum(['write', 'read']).describe('Which of its requests the row is about.'),
        label: z.string().min(1).describe('What the request is called.'),
      }),
    )
    .describe('Instead of the messages: rows that show which replicas of a `quorum` store a request waits for.')
    .optional(),
  columns: z
    .array(
      z.strictObject({
        heading: z.string().describe('Its heading.'),
        text: liveLabelSchema.describe('A live label; `*` is the client.'),
      }),
    )
    .max(2)
    .describe('One or two narrow columns to the right of the `requests`.')
    .optional(),
  caption: liveLabelSchema.describe('A sentence below the picture.').optional(),
  notes: z.array(liveLabelSchema).describe('Instead of `caption`: one live label per line.').optional(),
})
