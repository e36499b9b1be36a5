import { fileURLToPath } from 'node:url'

/** A public system, described in a design file that ships with the program. */
export interface ExampleDesign {
  readonly name: string
  readonly title: string
  /** One sentence about the system, which does not give its flaw away. */
  readonly about: string
  readonly path: string
}

/** The smallest comes first. The titles repeat those in the files, so that a list need not parse any. */
const EXAMPLES: readonly Omit<ExampleDesign, 'path'>[] = [
  {
    name: 'petclinic',
    title: 'Spring PetClinic',
    about: 'A gateway with circuit breakers shows pets and books their visits to the vet.',
  },
  {
    name: 'eshop',
    title: 'eShop',
    about: 'An ordering service records a shipment, and publishes it to two subscribers.',
  },
  {
    name: 'streaming',
    title: 'A streaming home page',
    about: 'A gateway builds one page from eight services, with fallbacks for some.',
  },
  {
    name: 'sock-shop',
    title: 'Sock Shop',
    about: 'An order makes parallel lookups, is paid for, and is queued for shipping.',
  },
  {
    name: 'ftgo',
    title: 'Food to Go',
    about: 'A meal order goes through an outbox to a saga and to the order history.',
  },
  {
    name: 'online-boutique',
    title: 'Online Boutique',
    about: 'Ten services call one another to show a product and to check out a cart.',
  },
]

export const listExampleDesigns = (): readonly ExampleDesign[] =>
  EXAMPLES.map(example => ({
    ...example,
    // The path is relative to the bundle in `dist/`.
    path: fileURLToPath(new URL(`../lessons/designs/${example.name}.yaml`, import.meta.url)),
  }))
