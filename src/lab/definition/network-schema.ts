import * as z from 'zod'
import type { Json } from '../../kernel/json.ts'
import type { OptionDeclaration } from '../../protocols/options.ts'
import type { LinkSpec } from '../../sim/spec.ts'
import { durationDistributionOption, linkPropertyDeclarations } from '../language/link-properties.ts'
import { defaultLocalLink } from './defaults.ts'

/**
 * Builds the zod schema of an optional field from the field's declaration. The command parser calls the same `accepts`
 * function, so commands and lab files accept the same values. `shownDefault` appears only in the description.
 */
const optionSchema = <Value extends Json>({ accepts, expects, doc }: OptionDeclaration<Value>, shownDefault?: Json) =>
  z
    .custom<Value>(value => accepts(value as Json), `write ${expects}`)
    .exactOptional()
    .describe(
      `${doc} Write ${expects}${shownDefault === undefined ? '' : ` (default ${JSON.stringify(shownDefault)})`}.`,
    )

/**
 * Creates the schema of an optional field that holds a duration in ms: either a constant or a random distribution.
 *
 * `doc` and `shownDefault` are used only for the field's documentation. The code that reads the field must apply the
 * default itself.
 */
export const createDurationDistributionSchema = (doc: string, shownDefault?: number) => {
  // Pass a dummy `default`, because `durationDistributionOption` requires a default but `optionSchema` ignores it.
  const declaration = durationDistributionOption({ default: 0, doc })
  return optionSchema(declaration, shownDefault)
}

const property = <Value extends Json>(option: OptionDeclaration<Value>) => optionSchema(option, option.default)

const linkFields = {
  latencyMs: property(linkPropertyDeclarations.latencyMs),
  minMs: property(linkPropertyDeclarations.minMs),
  loss: property(linkPropertyDeclarations.loss),
  duplicate: property(linkPropertyDeclarations.duplicate),
  reorder: property(linkPropertyDeclarations.reorder),
  reorderMs: property(linkPropertyDeclarations.reorderMs),
  fifo: property(linkPropertyDeclarations.fifo),
  bandwidth: property(linkPropertyDeclarations.bandwidth),
  queueBytes: property(linkPropertyDeclarations.queueBytes),
  mtu: property(linkPropertyDeclarations.mtu),
  line: property(linkPropertyDeclarations.line),
} satisfies { readonly [name in keyof LinkSpec]-?: z.ZodType }

export const linkPropertiesSchema = z.strictObject(linkFields)

/** The schema of link overrides, keyed by the link's ends: `n1|n2` for both directions, `n1>n2` for one. */
export const linksSchema = z
  .record(z.string(), linkPropertiesSchema)
  .describe(
    'Links that differ, by the nodes at their ends: `n1|n2` both ways, `gate>p1..p5` one way, `eu|us` between two groups. ' +
      'Where two entries set the same property of a link, the later one wins.',
  )

/**
 * The schema of a lab's `network`. It has the default properties of every link, overrides for individual `links`, and
 * the `local` link between a client and the node next to that client.
 */
export const networkSchema = z.strictObject({
  ...linkFields,
  links: linksSchema.exactOptional(),
  local: linkPropertiesSchema
    .exactOptional()
    .describe(
      `The link between a client and the node next to the client (default ${defaultLocalLink.latencyMs} ms). For example, if alice is next to n1, she reaches n1 over this link, and n2 over a link like the one from n1 to n2.`,
    ),
})
