# Two sagas want the last seat and the last room, and book them in opposite orders.
nodes:
  alice: { role: client, at: far }
  bob: { role: client, at: near }
  far: { role: agency, config: { steps: [airline, hotel] } }
  near: { role: agency, config: { steps: [hotel, airline] } }
  airline: { role: partner }
  hotel: { role: partner }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 20000 } }
  agency: { protocol: saga, config: { repeatMs: 10000 } }
  partner: { protocol: server, config: { deduplicate: true } }
network:
  latencyMs: 10
  links: { far|airline: { latencyMs: 100 }, far|hotel: { latencyMs: 100 } }
untilMs: 4000
deadlineMs: 20000
map:
  - "alice    far           hotel       "
  - "         airline       near     bob"
cards:
  agency: ["{saga}"]
  partner: ["{trip}"]
words: { no trip: unsold, nothing: unsold, "true": done, "false": full }
called: { far: Alice's agency, near: Bob's agency, airline: the airline, hotel: the hotel }
story:
  asks write: "{client} {asks|ask} to book"
  step refused: "{server} turns {client} down"
  after resume: "{node} wakes up"
  # The checkers take the seat and the room for replicas of one value, which they are not.
  unacked-but-kept: ""
  refused-at-live-node: ""
  diverged: ""
  converged: ""
keys:
  w: { do: write(alice trip Alice), label: Alice books }
  b: { do: write(bob trip Bob), label: Bob books }
  a: { do: pause(airline 2000), label: freeze airline, tells: The airline freezes for 2 s }
  h: { do: pause(hotel 2000), label: freeze hotel, tells: The hotel freezes for 2 s }

puzzle:
  say: Leave the last trip unsold
  steps:
    - { say: Alice is turned down, when: alice.write fail and not alice ok and not alice.write open }
    - { say: Bob is turned down, when: bob.write fail and not bob ok and not bob.write open }
  lost:
    - { when: alice ok or bob ok, because: One saga got both the seat and the room. }
  tips:
    - What must each saga hold when the other takes its second step?
    - Bob compensates quickly, so Alice must reach the hotel right behind him. Make them queue there.
    - Press h, w, b and space.
  solution: h@0 w@0 b@0
  wrong:
    - { do: w@0 b@0, because: Bob had both before Alice's first request arrived. }
    - { do: w@0 b@0 a@0 h@0, because: "Bob was turned down, but he freed the room before Alice asked for it." }
