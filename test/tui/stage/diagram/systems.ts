const STATES = { o: 'up', '*': 'up', x: 'down', z: 'frozen', f: 'full' }
const ARROWS = { '>': 'call', '?': 'optional', '~': 'fallback', '=': 'job', ':': 'outbox' }

/** `machines` has a character for each, of which `*` is the primary. */
export const part = (name, kind, machines = '', { in: places = [], ...rest } = {}) => ({
  id: name,
  name,
  kind,
  machines: [...machines].map((symbol, index) => ({
    state: STATES[symbol],
    isPrimary: symbol === '*',
    place: places[index % places.length],
  })),
  ...rest,
})

/** Reads chains such as `a > b = c, b ? d`. */
export const wires = (text, changes = {}) =>
  text.split(', ').flatMap(chain => {
    const words = chain.split(' ')
    return words.flatMap((word, at) => {
      const [from, to] = [words[at - 1], words[at + 1]]
      return at % 2 === 0 ? [] : [{ from, to, kind: ARROWS[word], ...changes[`${from} ${to}`] }]
    })
  })

const loadCaption = 'on a calm day'

const ticketParts = [
  part('phones', 'clients', '', { facts: ['14/s'] }),
  part('office', 'clients', '', { facts: ['1/s'] }),
  part('balancer', 'balancer', 'o', { facts: ['$10'] }),
  part('app', 'app', 'oooo', { load: 0.2, facts: ['48 workers', '$80'] }),
  part('db', 'database', '*oo', { load: 0.45, facts: ['80/s', '$90'] }),
  part('bank', 'provider', '', { facts: ['takes 300 ms'] }),
]
const cache = part('cache', 'cache', 'o', { facts: ['TTL 1 s', '$15'], mark: 'new' })
const [europe, both] = [['Europe'], ['Europe', 'America']]
const east = { in: ['east'] }

const shopParts = (where = {}, dbWhere = {}) => [
  part('phones', 'clients', 'in' in where ? 'o' : '', { facts: ['11/s'], ...where }),
  part('lb', 'balancer', 'o', where),
  part('app', 'app', 'ffx', { load: 1.4, waiting: 12, ...where }),
  part('cache', 'cache', 'o', { load: 0.1, ...where }),
  part('catalog', 'database', '*', { load: 0.85, waiting: 3, ...where }),
  part('db', 'database', '*o', { load: 0.3, ...dbWhere }),
  part('queue', 'queue', 'o', { waiting: 140, ...where }),
  part('flags', 'database', '*', { load: 0.6, ...where }),
  part('geo', 'database', '*', { load: 0.6, ...where }),
  part('bank', 'provider', 'o', { facts: ['250 ms'], mark: 'fault', ...where }),
  part('mail', 'provider', 'o', { facts: ['150 ms'], ...where }),
]
const shopWires = wires(
  'phones > lb > app > cache > catalog, app > db, app > flags, app > geo, app > bank, app > queue = app > mail',
  { 'app bank': { trouble: 'failing' } },
)

export const SYSTEMS = {
  firstTickets: {
    parts: ticketParts,
    wires: wires('phones > balancer > app > db, office > balancer, app > bank'),
    loadCaption,
  },
  cachedTickets: {
    parts: [...ticketParts, cache],
    wires: wires('phones > balancer > app > cache > db, office > balancer, app > db, app > bank'),
    loadCaption,
  },
  tickets: {
    parts: [
      ...ticketParts,
      cache,
      part('queue', 'queue', 'o', { waiting: 0, facts: ['$25'] }),
      part('worker', 'app', 'o', { load: 0.08, facts: ['16 workers', '$20'], isSelected: true }),
    ],
    wires: wires(
      'phones > balancer > app > cache > db, office > balancer, app > db, app > queue = worker > db, worker > bank',
    ),
    loadCaption,
  },
  viral: {
    parts: [
      part('readers', 'clients', '', { facts: ['40/s'] }),
      part('authors', 'clients', '', { facts: ['1/s'] }),
      part('balancer', 'balancer', 'o', { facts: ['$10'] }),
      part('app', 'app', 'ooo', { load: 0.83, facts: ['24 workers', '$120'] }),
      part('editor', 'app', 'o', { load: 0.13, facts: ['4 workers', '$10'] }),
      cache,
      part('db', 'database', '*oo', { load: 0.1, facts: ['30/s', '$45'] }),
    ],
    wires: wires('readers > balancer > app > cache > db, authors > editor > cache, editor > db'),
    loadCaption,
  },
  continents: {
    places: [{ name: 'Europe' }, { name: 'America', note: '45 ms away' }, { name: 'Iceland' }],
    parts: [
      part('phones', 'clients', 'oo', { in: both, facts: ['8/s'] }),
      part('app', 'app', 'oo', { in: both, load: 0.3, facts: ['$40'] }),
      part('carts', 'database', '*o', { in: both, facts: ['$30'] }),
      part('stock', 'database', '*oo', { in: [...both, 'Iceland'], facts: ['$60'] }),
    ],
    wires: wires('phones > app > carts, app > stock'),
    loadCaption,
  },
  firstContinents: {
    places: [{ name: 'Europe' }, { name: 'America', note: '45 ms away' }],
    parts: [
      part('phones', 'clients', 'oo', { in: both, facts: ['8/s'] }),
      part('app', 'app', 'o', { in: europe, load: 0.3, facts: ['$20'] }),
      part('carts', 'database', '*', { in: europe, facts: ['$15'] }),
      part('stock', 'database', '*', { in: europe, facts: ['$20'] }),
    ],
    wires: wires('phones > app > carts, app > stock'),
    loadCaption,
  },
  slowAds: {
    parts: [
      part('phones', 'clients', '', { facts: ['40 a second'] }),
      part('web', 'app', 'ff', { load: 4.5, waiting: 86 }),
      part('checkout', 'app', 'oo', { load: 0.03 }),
      part('ads', 'provider', '', { facts: ['takes 3 s'], mark: 'fault' }),
      part('orders', 'database', '*oo', { load: 0.01 }),
      part('bank', 'provider', '', { facts: ['takes 300 ms'] }),
    ],
    wires: wires('phones > web > checkout > orders, web > ads, checkout > bank', {
      'web ads': { trouble: 'failing', label: '36/s' },
      'web checkout': { label: '4/s' },
    }),
    loadCaption: 'at 4.2 s',
  },
  checkout: {
    parts: [
      part('phones', 'clients', '', { facts: ['40/s'] }),
      part('web', 'app', 'oo', { load: 0.2, facts: ['$40'] }),
      part('ads', 'provider', '', { facts: ['40 ms'] }),
      part('checkout', 'app', 'oo', { load: 0.15, facts: ['$40'] }),
      part('bank', 'provider', '', { facts: ['300 ms'] }),
      part('stock', 'app', 'o', { load: 0.5, facts: ['$20'] }),
      part('orders', 'database', '*oo', { load: 0.1, facts: ['$90'] }),
      part('relay', 'relay', 'o'),
      part('jobs', 'queue', 'o', { waiting: 2, facts: ['$25'] }),
      part('shipping', 'app', 'oo', { load: 0.4, facts: ['$40'] }),
      part('courier', 'provider', '', { facts: ['150 ms'] }),
    ],
    wires: wires(
      'phones > web > checkout > stock, web ? ads, checkout > bank, checkout > orders : relay : jobs = shipping > courier',
      Object.fromEntries(
        ['phones web', 'web checkout', 'checkout stock', 'checkout bank', 'checkout orders'].map(key => [
          key,
          { isOnPath: true },
        ]),
      ),
    ),
    loadCaption,
    pathName: 'an order',
  },
  services: {
    parts: [
      part('phones', 'clients', '', { facts: ['40/s'] }),
      part('lb', 'balancer', 'o'),
      ...['web', 'catalog', 'checkout', 'payments'].map(name =>
        part(name, 'app', 'oo', { load: 0.35, facts: ['$40'] }),
      ),
      ...['products', 'orders'].map(name => part(name, 'database', '*o', { load: 0.2, facts: ['$60'] })),
      ...['ads', 'bank', 'backup'].map(name => part(name, 'provider', '', { facts: ['300 ms'] })),
    ],
    wires: wires(
      'phones > lb > web > catalog > products, web > checkout > products, checkout > orders, checkout > payments > bank, payments ~ backup, web ? ads',
    ),
    loadCaption,
  },
  shop: { parts: shopParts(), wires: shopWires, loadCaption: 'now' },
  shopInPlaces: {
    places: [{ name: 'east' }, { name: 'west' }],
    parts: shopParts(east, { in: ['east', 'west'] }),
    wires: shopWires,
    loadCaption: 'now',
  },
}
