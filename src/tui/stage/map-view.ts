import type { MapPosition, Zone } from '../../lab/definition/lab.ts'
import type { Hue } from '../../lab/panels/label.ts'
import type { Style } from '../theme.ts'

/** A machine on the map, drawn as a card with the state that matters for the page. */
export interface MapCard {
  readonly id: string
  readonly name: string
  readonly spot: MapPosition
  /** The card's text, most important line first. A small card leaves out the last lines, and any that are too wide. */
  readonly lines: readonly string[]
  /**
   * Whether the machine is in charge. Its card then has a heavy green border and a star, unless it is selected or
   * faulty.
   */
  readonly isLeader: boolean
  /** The machine's fault, if any. `wrong` means that it is Byzantine or omits messages. */
  readonly fault: 'down' | 'paused' | 'wrong' | null
  /** Whether to highlight the card's text, because the machine's state has just changed. */
  readonly fresh: boolean
  readonly selected: boolean
  /** The key that selects this card, while letters are shown. */
  readonly letter: string | null
}

/** A client of the cluster, drawn as a name with a status below it. */
export interface MapPerson {
  readonly id: string
  readonly name: string
  readonly spot: MapPosition
  /** The id of the machine that this client is attached to, if any. */
  readonly beside: string | null
  /** The status text below the name, such as `waits` or `booked ✓`. */
  readonly says: string
  readonly style: Style
  readonly selected: boolean
  /** The key that selects this person, while letters are shown. */
  readonly letter: string | null
}

/** A message on the map, drawn as an arrowhead with a label on the line of its link. */
export interface MapMessage {
  readonly id: string
  readonly from: string
  readonly to: string
  /** How far the message has travelled, from 0 to 1. */
  readonly part: number
  /** The message's label: one or two words. */
  readonly word: string
  /** `held` means that the message has no arrival time yet. */
  readonly state: 'in-flight' | 'lost' | 'held'
  readonly selected: boolean
  /** The key that selects this message, while letters are shown. */
  readonly letter: string | null
}

/** The ids of the nodes at the two ends of a link or a message. */
export interface NodePair {
  readonly from: string
  readonly to: string
}

/** A link that is cut in the direction from `from` to `to`. */
export interface MapCut extends NodePair {
  /** Whether the two nodes would not talk to each other anyway. */
  readonly isUnused?: boolean
}

/** A working link between two nodes that talk to each other. */
export interface MapWire extends NodePair {
  /** Whether the link has carried a message recently. */
  readonly isInUse?: boolean
  /** The one-way delay of a slow link: `75 ms`, `2–250 ms`. */
  readonly delay?: string | undefined
}

/** A link with the key that selects it. `letter` is null for the selected link while no letters are shown. */
interface MapLink extends NodePair {
  readonly letter: string | null
}

/** Everything that the map of the cluster shows at one moment, before it is laid out. */
export interface MapView {
  readonly cards: readonly MapCard[]
  readonly people: readonly MapPerson[]
  readonly messages: readonly MapMessage[]
  readonly cuts: readonly MapCut[]
  readonly wires: readonly MapWire[]
  /** The selected link, and the links that a letter can select. */
  readonly links: readonly MapLink[]
  /** Names of places, spread over the upper edge from left to right. */
  readonly titles: readonly string[]
  /** Named groups of nodes, each drawn with a frame around it if there is room. */
  readonly zones?: readonly Zone[]
  /** The ids that the page's text mentions, which are highlighted. */
  readonly lit?: readonly string[]
  /** The ids of the machines that play no part, which are dimmed. */
  readonly faint?: readonly string[]
  /** The colours that the lab assigns to values, wherever they appear in the map's text. */
  readonly colours?: { readonly [value: string]: Hue }
  /** How many lines to reserve on each card, so that the map keeps its height during the run. */
  readonly maxCardLines?: number
}
