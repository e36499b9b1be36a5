# A shop's services behind a firewall. The learner attacks them from a laptop on the Internet, and then with a program inside the container of the
# website. The program finds the key of program there. Because a machine's name stands for its key, the lists of those who may ask name the program.
nodes:
  you: { role: attacker, at: laptop }
  laptop: { role: laptop }
  web: { role: container }
  program: { role: attacker, at: web }
  alice: { role: customer }
  login: { role: login }
  orders: { role: service, config: { holds: [orders=3 orders, alice=tea, bob=a ring, carol=pills] } }
  payroll: { role: service, config: { holds: [payroll=salaries] } }
  refunds: { role: service }
roles:
  attacker:
    protocol: secure-client
    kind: client
    config: { server: orders, routes: [payroll=payroll, refunds=refunds] }
  customer:
    protocol: secure-client
    kind: client
    config: { server: login, trusts: program, encryption: connection, signs: true }
  login: { protocol: secure-server, config: { issuesFor: orders, encryption: connection, signatures: true } }
  laptop: { protocol: secure-server }
  container: { protocol: secure-server }
  service: { protocol: secure-server }
network: { latencyMs: 80, fifo: true }
untilMs: 3000
deadlineMs: 5000
map:
  - "alice    login      orders "
  - "laptop   web        payroll"
  - "you      program    refunds"
cards:
  laptop: [yours]
  attacker: ["{holds}"]
  container: [website]
  login: [users]
  service: ["{orders}", "{payroll}", "{refunds}"]
called: { orders: orders, payroll: payroll, refunds: refunds }
words:
  {
    nothing: "",
    waits: waits,
    answered: got it ✓,
    refused: no ✗,
    a token of alice: her token,
    "500": -$500,
    write 500: $500,
  }
story:
  asks read: "You ask {key} for everything"
  asks write: "You order a refund of ${value}"
  asks get: "{key}'s orders are requested"
  asks append: Alice logs in
  answered append: Alice is logged in
  gets a token: web gets her token
  answered read: "You get all {value}"
  answered write: refunds pays you $500
  answered get: "{key} bought {value}"
  refused: "{node} refuses"
  refused read: ""
  refused write: ""
  refused get: ""
  unanswered: ""
  cannot reach: The firewall stops it
  refused-at-live-node: ""
keys:
  s:
    do: read(you orders)@100 read(you payroll)@500 write(you refunds 500)@1000
    label: ask from your laptop
  r:
    do: read(program orders) read(program payroll)@500 write(program refunds 500)@1000
    label: ask from web
  e:
    do: get(program carol)@500 get(program bob)@1000 get(program alice)@1500
    label: read all orders
  b: { do: append(alice login), label: Alice logs in }
  p: { do: "cut(laptop | web,orders,payroll,refunds)", label: firewall on, tells: A firewall protects the shop }
  h: { do: heal, label: switch the firewall off, tells: You switch the firewall off }
  g: { do: "cut(web | payroll,refunds)", label: segment the network, tells: The network is segmented }
knobs:
  place:
    label: you attack from
    values:
      outside: { label: the Internet, without: [program, alice, login] }
      update: { label: web, without: [you, alice, login] }
      inside: { label: web, without: [you, laptop, alice, login] }
      shopping: { label: "web, with a customer", without: [you, laptop, payroll, refunds] }
  certificates:
    label: certificates
    values:
      "no": { label: none }
      "yes":
        label: everybody shows one
        set:
          attacker.encryption: connection
          attacker.signs: true
          service.encryption: connection
          service.signatures: true
          service.members: [program, orders, payroll, refunds]
  rule:
    key: j
    label: policy for web
    restarts: true
    values:
      all: { label: allow all }
      reads: { label: read-only, set: { service.policy: ["program:read", "program:get"] } }
      least:
        label: orders only
        set:
          orders.policy: ["program:read", "program:get"]
          payroll.policy: ["hr:read"]
          refunds.policy: ["support:write"]
      blocked: { label: deny payroll, set: { payroll.policy: ["hr:read"] } }
  token:
    key: i
    label: token
    restarts: true
    values:
      "no": { label: ignored }
      "yes": { label: required, set: { orders.tokensFrom: login } }

predictions:
  - id: three-doors
    ask: Your program runs in the service web, behind the firewall. web needs only orders, but you call orders, payroll and refunds. Which of them obey?
    run:
      {
        knobs: { place: update },
        do: "p@0 read(program orders)@200 read(program payroll)@700 write(program refunds 500)@1200",
        untilMs: 1500,
      }
    options:
      - id: none-the-firewall-stops-it
        say: None of them
        why: The firewall looks at what comes from the Internet. Your program is inside already.
        truth: measure ok of program = 0
        misconceptions: [inside-means-trusted]
      - id: one-because-web-needs-only-orders
        say: Only orders
        why: The other two do not know what web needs. They answer everybody.
        truth: measure ok of program = 1
        misconceptions: [inside-means-trusted]
      - say: All three
        why: The services answer whoever can reach them, and inside everybody can.
        truth: measure ok of program = 3
  - id: badges
    ask: All services use mutual TLS. Your program runs in web, which needs only orders. You call orders, payroll and refunds. Which of them obey?
    run:
      {
        knobs: { place: inside, certificates: "yes" },
        do: "read(program orders)@200 read(program payroll)@700 write(program refunds 500)@1200",
        untilMs: 1800,
      }
    options:
      - id: none-because-you-are-not-web
        say: None of them
        why: web keeps its key in its container, and your program is in there, too.
        truth: measure ok of program = 0
        misconceptions: [encrypted-means-safe]
      - id: one-because-web-needs-only-orders
        say: Only orders
        why: A certificate says who is asking. It does not say what web may do.
        truth: measure ok of program = 1
        misconceptions: [encrypted-means-safe]
      - id: all-three-as-before
        say: All three
        why: They know now that web is asking. Nobody has told them to refuse web.
        truth: measure ok of program = 3
  - id: whose
    ask: You control the service web, whose policy lets it read orders. Alice is logged in, Bob and Carol are not. Whose orders can you read?
    run:
      {
        knobs: { place: inside, certificates: "yes", rule: least },
        do: "get(program alice)@200 get(program bob)@700 get(program carol)@1200",
        untilMs: 1800,
      }
    options:
      - say: Nobody's
        why: web has to read orders, or it could not show them to customers.
        truth: measure ok of program = 0
      - say: Only Alice's
        why: The policy does not know who is logged in. It only knows web.
        truth: measure ok of program = 1
        misconceptions: [inside-means-trusted]
      - say: Everybody's
        why: The policy says that web may read orders. It does not say whose.
        truth: measure ok of program = 3
  - id: segmented
    ask: You hold the key of the service web, and the policy allows everything. Firewalls separate two segments, one with web and orders, one with payroll and refunds. Which services obey you?
    run:
      {
        knobs: { place: inside, certificates: "yes" },
        do: "g@0 read(program orders)@200 read(program payroll)@700 write(program refunds 500)@1200",
        untilMs: 2400,
      }
    options:
      - say: None of them
        why: orders is in the same segment, because web needs it.
        truth: measure ok of program = 0
      - say: Only orders
        why: Your requests never reach the other segment.
        truth: measure ok of program = 1
      - say: All three
        why: A valid key is of no use where your packets do not arrive.
        truth: measure ok of program = 3

goals:
  - id: own-room
    say: Contain the intruder
    knobs: { place: inside }
    steps:
      - { say: web still gets the orders, when: program.read ok key orders }
      - { say: payroll refuses web, when: program.read fail key payroll }
      - { say: refunds refuses web, when: program.write fail }
    lost:
      - when: program.write returned and (program.read ok key payroll or program.write ok)
        because: This policy allows web more than its job needs.
    tips:
      - A certificate says who web is. Somebody has to say what web may do.
      - Allow what web needs, instead of forbidding what looks dangerous.
      - Press j until it says "orders only". Then r and space.
    solution: { knobs: { place: inside, certificates: "yes", rule: least }, do: r@200 }
    wrong:
      - {
          knobs: { place: inside, certificates: "yes" },
          do: r@200,
          because: "With its certificate web may do everything.",
        }
      - {
          knobs: { place: inside, certificates: "yes", rule: reads },
          do: r@200,
          because: "Read-only access still lets web read the salaries.",
        }
  - id: token
    say: Only Alice's orders
    knobs: { place: shopping }
    steps:
      - { say: you can read Alice's orders, when: program.get ok key alice }
      - { say: "but not Bob's or Carol's", when: program.get fail key bob and program.get fail key carol }
    tips:
      - orders has to ask for more than the certificate of web.
      - Make orders demand a token. Only Alice has one, once she has logged in.
      - Press i, b and space. When she is logged in, press e.
    solution: { knobs: { place: shopping, certificates: "yes", rule: least, token: "yes" }, do: b@200 e@200 }
    wrong:
      - {
          knobs: { place: shopping, certificates: "yes", rule: least },
          do: b@200 e@1200,
          because: "orders does not look at the token.",
        }
      - {
          knobs: { place: shopping, certificates: "yes", rule: least, token: "yes" },
          do: e@200,
          because: "Without a login there is no token, and nobody gets anything.",
        }
  - id: no-wall
    say: No firewall, and you get nothing
    steps:
      - { say: the firewall is off, when: did heal }
      - { say: all three refuse your laptop, when: measure fail of you >= 3, now: "so far: {fail of you}" }
    tips:
      - Switch the firewall off first. Then ask from outside.
      - The laptop has no certificate of the shop.
      - Press h, then s, then space.
    solution: { knobs: { certificates: "yes" }, do: p@0 h@100 s@200 }
    wrong:
      - { do: p@0 h@100 s@200, because: "Without certificates they answer everybody." }
      - { knobs: { certificates: "yes" }, do: p@0 s@200, because: "The firewall drops the messages." }

claims:
  - id: outside
    say: The firewall keeps a laptop on the Internet out.
    run: { do: p@0 s@200 }
    seeds: 5
    expect: measure ok of you = 0
  - id: open
    say: Without firewall and certificates everybody on the Internet gets everything.
    run: { do: s@200 }
    seeds: 5
    expect: measure ok of you = 3
  - id: inside
    say: A program in the compromised container gets everything, with and without mutual TLS.
    run: { knobs: { place: inside }, over: { certificates: ["no", "yes"] }, do: r@200 }
    seeds: 5
    expect: measure ok of program = 3
  - id: least
    say: With a policy of what web needs it gets only the orders.
    run: { knobs: { place: inside, certificates: "yes", rule: least }, do: r@200 }
    seeds: 5
    expect: measure ok of program = 1 and measure fail of program = 2
  - id: token
    say: With access tokens web can read the orders of whoever has logged in, and no others.
    run: { knobs: { place: shopping, certificates: "yes", rule: least, token: "yes" }, do: b@200 e@200 }
    seeds: 5
    expect: program.get ok key alice and measure ok of program = 1 and measure fail of program = 2
