const lanes = (...names) => names.map(name => ({ id: name, name, request: /^[A-Z]/.test(name) ? name : undefined }))

const arrow =
  kind =>
  (ms, request, from, to, label, rest = {}) => ({ kind, time: `${ms} ms`, request, from, to, label, ...rest })
const [call, reply, error] = ['call', 'reply', 'error'].map(arrow)
const mark = (ms, request, kind, lane, label, rest = {}) => ({ kind, time: `${ms} ms`, request, lane, label, ...rest })

export const SEQUENCES = {
  race: {
    lanes: lanes('Ada', 'app1', 'stock db', 'app2', 'Ben'),
    rows: [
      call(0, 'Ada', 'Ada', 'app1', 'order'),
      call(1, 'Ben', 'Ben', 'app2', 'order'),
      call(10, 'Ada', 'app1', 'stock db', 'how many?'),
      reply(10, 'Ada', 'stock db', 'app1', '1 left'),
      call(11, 'Ben', 'app2', 'stock db', 'how many?'),
      reply(11, 'Ben', 'stock db', 'app2', '1 left'),
      call(12, 'Ada', 'app1', 'stock db', 'set it to 0'),
      call(14, 'Ben', 'app2', 'stock db', 'set it to 0', { isDecisive: true }),
      reply(15, 'Ada', 'app1', 'Ada', 'confirmed'),
      reply(16, 'Ben', 'app2', 'Ben', 'confirmed'),
    ],
    breach: '1 in stock, 2 sold',
  },
  chargedTwice: {
    lanes: lanes('Ada', 'app1', 'app2', 'bank', 'db1', 'db2'),
    rows: [
      call(0, 'Ada', 'Ada', 'app1', 'order'),
      call(20, 'Ada', 'app1', 'bank', 'charge, key A'),
      mark(320, 'Ada', 'store', 'bank', 'charges $40'),
      reply(320, 'Ada', 'bank', 'app1', 'charged', { isLost: true }),
      mark(321, undefined, 'crash', 'app1', 'crashes'),
      mark(1500, 'Ada', 'timeout', 'Ada', 'times out'),
      call(1500, 'Ada', 'Ada', 'app2', 'order again'),
      call(1520, 'Ada', 'app2', 'bank', 'charge, key B', { isDecisive: true }),
      mark(1820, 'Ada', 'store', 'bank', 'charges $40'),
      call(1822, 'Ada', 'app2', 'db1', 'save order'),
      error(1823, 'Ada', 'db1', 'app2', 'read-only'),
      mark(1900, undefined, 'promotion', 'db2', 'becomes primary'),
      mark(1950, undefined, 'recovery', 'app1', 'restarts'),
    ],
    breach: 'Ada is charged twice for one order',
  },
  crowd: {
    lanes: lanes(
      'Ada',
      'Ben',
      'balancer',
      'gateway1',
      'checkout1',
      'checkout2',
      'payments1',
      'bank',
      'orders1',
      'orders2',
      'queue',
      'mailer1',
    ),
    rows: [
      call(0, 'Ada', 'Ada', 'balancer', 'order'),
      call(1, 'Ben', 'Ben', 'balancer', 'order'),
      call(2, 'Ada', 'balancer', 'gateway1', 'order'),
      call(3, 'Ada', 'gateway1', 'checkout1', 'place order'),
      call(4, 'Ben', 'gateway1', 'checkout2', 'place order'),
      call(9, 'Ada', 'checkout1', 'payments1', 'pay, key A'),
      call(12, 'Ada', 'payments1', 'bank', 'charge, key A'),
      call(40, 'Ben', 'checkout2', 'orders1', 'save order'),
      call(41, 'Ben', 'orders1', 'orders2', 'copy', { isLost: true }),
      mark(42, undefined, 'freeze', 'orders1', 'freezes'),
      call(44, 'Ben', 'checkout2', 'queue', 'mail job'),
      call(50, 'Ben', 'queue', 'mailer1', 'mail job'),
    ],
    breach: 'Ben gets a mail about an order that no database has',
  },
}
