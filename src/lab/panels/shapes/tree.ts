import type { Label } from '../label.ts'

/** One box of a `TreeShape`. It is a node of the drawn tree, not a node of the simulated system. */
export interface TreeNode {
  readonly id: string
  /** The ids of its parents, which come before it in `TreeShape.nodes`: none for a root, several for a merge. */
  readonly parents: readonly string[]
  /** The label's colour also applies to the line that leads to the node, if the label is dimmed or highlighted. */
  readonly label: Label
  /** Labels the line that leads here, such as the answer to the parent's question. */
  readonly edge?: Label | undefined
  readonly notes: readonly Label[]
}

/** A hierarchy drawn from the top down: a decision tree, or versions and their merge. */
export interface TreeShape {
  readonly kind: 'tree'
  readonly nodes: readonly TreeNode[]
}

/** One element of a `TreeBranch`, such as a block of a blockchain. */
export interface BranchNode {
  readonly label: Label
  /** The node is on an abandoned branch, and is drawn hollow and faint. */
  readonly isDropped?: boolean | undefined
  /**
   * Two annotations that point at the node. A node that has either stays visible when a long series of nodes is
   * collapsed into a count.
   */
  readonly labelAbove?: Label | undefined
  readonly labelBelow?: Label | undefined
}

/** One row of a `BranchesShape`: consecutive nodes, from the root or a fork to a leaf. */
export interface TreeBranch {
  /**
   * The branch that it forks from, as an index into `BranchesShape.branches`. That branch comes earlier in the list.
   */
  readonly parent?: number | undefined
  /** The depth of the branch's first node in the tree. The root has depth 0. */
  readonly startDepth: number
  /** Never empty. The root of the tree is drawn as plain text, unlike the other nodes. */
  readonly nodes: readonly BranchNode[]
  readonly caption: Label
}

/**
 * A tree that is deep and rarely forks, such as a blockchain. It is drawn from left to right with a row for each
 * branch, so that their lengths can be compared.
 */
export interface BranchesShape {
  readonly kind: 'branches'
  readonly branches: readonly TreeBranch[]
}
