import type { MapPosition, Zone } from '../../lab/definition/lab.ts'
import type { NeutralColour } from '../../lab/panels/label.ts'
import type { Style } from '../theme.ts'

/** A machine on the map, drawn as a card with the state that matters for the page. */
export interface MapCard {
  readonly id: string
  readonly name: string
  readonly spot: MapPosition
  /** The card's text, most important line first. A small card leaves out the last lines, and any that are too wide. */
  readonly lines: readonly string[]
  /**
   * Whether the machine claims to be in charge, for example as a leader or primary. Its card then has a heavy green
   * border and a star, unless it is selected or faulty.
   */
  readonly isLeader: boolean
  /** The machine's fault, if any. A `misbehaving` machine is Byzantine or omits messages. */
  readonly fault: 'down' | 'paused' | 'misbehaving' | null
  /** Whether the machine's state has just changed, which emphasises the card's text. */
  readonly hasJustChanged: boolean
  readonly selected: boolean
  /** The letter that selects this card. Null unless the learner is selecting by letter in the sandbox. */
  readonly letter: string | null
}

/** A client of the cluster, drawn as a name with a status below it. */
export interface MapClient {
  readonly id: string
  readonly name: string
  readonly spot: MapPosition
  /** The id of the server at which this client is located, if any. A partition keeps the two on the same side. */
  readonly homeServer: string | null
  /** The text below the name, such as `waits` or `booked ✓`. */
  readonly statusText: string
  readonly style: Style
  readonly selected: boolean
  /** The letter that selects this client. Null unless the learner is selecting by letter in the sandbox. */
  readonly letter: string | null
}

/** A message on the map, drawn as an arrowhead with a label on the line of its link. */
export interface MapMessage {
  readonly id: string
  readonly from: string
  readonly to: string
  /** How far the message has travelled, from 0 to 1. */
  readonly progress: number
  /** One or two words. */
  readonly label: string
  /** `held` means that the message has no arrival time yet. */
  readonly state: 'in-flight' | 'lost' | 'held'
  readonly selected: boolean
  /** The letter that selects this message. Null unless the learner is selecting by letter in the sandbox. */
  readonly letter: string | null
}

/** The ids of the nodes at the two ends of a link or a message. */
export interface NodePair {
  readonly from: string
  readonly to: string
}

/** A link that is cut in the direction from `from` to `to`. */
export interface MapCut extends NodePair {
  /** Whether the two nodes would not talk to each other even without the cut. */
  readonly isLinkUnused?: boolean
}

/** A link that is not cut, between two nodes that talk to each other. */
export interface WorkingLink extends NodePair {
  /** Whether the link has carried a message recently. */
  readonly isInUse?: boolean
  /** The one-way delay of a slow link: `75 ms`, `2–250 ms`. */
  readonly delay?: string | undefined
}

/** A link that the learner can select by typing `letter`, or, if `letter` is null, the link that is selected. */
interface SelectableLink extends NodePair {
  readonly letter: string | null
}

/** Everything that the map of the cluster shows at one moment, before it is laid out. */
export interface MapView {
  readonly cards: readonly MapCard[]
  readonly clients: readonly MapClient[]
  readonly messages: readonly MapMessage[]
  readonly cuts: readonly MapCut[]
  readonly workingLinks: readonly WorkingLink[]
  /** The selected link, and any links that are labelled with a letter that the learner can type to select them. */
  readonly selectableLinks: readonly SelectableLink[]
  /** Geographical labels, such as cities, spread along the upper edge from left to right. */
  readonly placeNames: readonly string[]
  /** Named groups of nodes, each drawn with a frame around it if there is room. */
  readonly zones?: readonly Zone[]
  /** The nodes that the page's text mentions. */
  readonly highlightedIds?: readonly string[]
  /** The machines that play no part in the run so far. */
  readonly dimmedIds?: readonly string[]
  /** The colours that the lab assigns to values, wherever they appear in the map's text. */
  readonly colours?: { readonly [value: string]: NeutralColour }
  /** How many lines to reserve on each card, so that the map keeps its height during the run. */
  readonly maxCardLines?: number
}
