import * as z from 'zod'
import { liveLabelSchema } from './live-label-schema.ts'

export const streamPanelSchema = z.strictObject({
  kind: z.literal('stream').describe('A sender and a receiver, with a row for each message and its ack.'),
  title: z.string().describe('The heading.'),
  aside: liveLabelSchema.describe('A live label at the right end of the heading.').optional(),
  sender: z.string().describe('The client that sends the messages.'),
  receiver: z.string().describe('The node that gets them.'),
  message: z.string().describe('The label on a message (default: the value that it carries).').optional(),
  applied: z.string().describe("The receiver's verb for applying a message (default `applies`).").optional(),
  senderState: liveLabelSchema.describe("A live label on the lower edge of the sender's box.").optional(),
  receiverState: liveLabelSchema.describe("A live label on the lower edge of the receiver's box.").optional(),
  caption: liveLabelSchema.describe('A live label below the picture.').optional(),
})
