/** `Map.groupBy`, with a type that says that no group is empty. Groups are in order of first appearance. */
export const groupBy = <Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, [Item, ...Item[]]> =>
  Map.groupBy(items, item => keyOf(item)) as Map<Key, [Item, ...Item[]]>
