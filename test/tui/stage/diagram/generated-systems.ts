import * as fc from 'fast-check'

const KINDS = ['app', 'app', 'app', 'cache', 'queue', 'provider', 'database', 'balancer', 'relay']
const WIRE_KINDS = ['call', 'call', 'call', 'call', 'optional', 'fallback', 'job', 'outbox']
const STEMS = ['db', 'web', 'cart', 'stock', 'orders', 'search', 'payments', '注文', 'recommendation_service']
const PLACES = ['east', 'west', 'Europe', '東京']
const MAX_DEPTH = 7

const sometimes = (arbitrary, oneIn = 3) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: oneIn - 1 }, { arbitrary, weight: 1 })

const wire = fc.record({
  kind: fc.constantFrom(...WIRE_KINDS),
  hasLabel: sometimes(fc.constant(true), 5),
  trouble: sometimes(fc.constantFrom('cut', 'failing'), 8),
})

const machine = fc.record({
  state: fc.constantFrom('up', 'up', 'up', 'down', 'frozen', 'full'),
  away: sometimes(fc.nat(3), 6),
})

const part = fc.record({
  stem: fc.constantFrom(...STEMS),
  kind: fc.constantFrom(...KINDS),
  machines: fc.oneof(
    { arbitrary: fc.array(machine, { maxLength: 3 }), weight: 9 },
    { arbitrary: fc.array(machine, { maxLength: 9 }), weight: 1 },
  ),
  home: fc.nat(4),
  load: fc.option(
    fc.integer({ min: 0, max: 300 }).map(percent => percent / 100),
    { nil: undefined },
  ),
  waiting: sometimes(fc.nat(2000), 5),
  facts: fc.subarray(['$20', '80/s', 'takes 300 ms']),
  mark: sometimes(fc.constantFrom('new', 'fault'), 10),
  caller: fc.nat(99),
  wire,
})

/** A tree of calls, and further wires between any two parts. Each name ends in a letter and a number of its own. */
export const generatedSystems = fc
  .record({
    parts: fc.array(part, { minLength: 1, maxLength: 30, size: 'max' }),
    extras: fc.array(fc.tuple(fc.nat(99), fc.nat(99), wire), { maxLength: 10 }),
    placeCount: fc.constantFrom(0, 0, 0, 1, 2, 3, 4),
    selected: fc.nat(99),
  })
  .map(({ parts, extras, placeCount, selected }) => {
    const places = PLACES.slice(0, placeCount)
    const depths = [0]
    const callers = parts.map(({ caller }, index) => {
      const shallow = [...depths.keys()].filter(other => depths[other] < MAX_DEPTH)
      const from = shallow[caller % shallow.length]
      if (index > 0) depths.push(depths[from] + 1)
      return from
    })
    const path = [selected % parts.length]
    while (path[0] !== 0) path.unshift(callers[path[0]])
    const wires = [
      ...parts
        .slice(1)
        .map(({ wire }, index) => [callers[index + 1], index + 1, { ...wire, isOnPath: path.includes(index + 1) }]),
      ...extras.slice(0, parts.length),
    ]
    return {
      places: places.map(name => ({ name })),
      parts: parts.map(({ stem, kind, machines, home, load, waiting, facts, mark }, index) => ({
        id: `${index}`,
        name: `${stem}N${index}`,
        kind: index === 0 ? 'clients' : kind,
        machines: machines.map(({ state, away }, at) => ({
          state,
          isPrimary: kind === 'database' && at === 0,
          place: places[away ?? home],
        })),
        load,
        waiting,
        facts,
        mark,
        isSelected: index === path.at(-1),
      })),
      wires: wires.map(([from, to, { hasLabel, ...rest }], index) => ({
        from: `${from % parts.length}`,
        to: `${to % parts.length}`,
        label: hasLabel && `L${index}`,
        ...rest,
      })),
    }
  })
