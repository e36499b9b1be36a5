# Two machines and one message. Times are long so that a message can be caught on its way.
nodes:
  alice: { role: client }
  n1: { role: store }
roles:
  client: { protocol: client, config: { timeoutMs: 500 } }
  # One request is worked on, one may wait, the third is sent away: that is where a NO comes from.
  store: { protocol: server, config: { workers: 1, processingMs: 50, queueLimit: 1, loadShedding: true } }
network: { latencyMs: 100 }
untilMs: 1500
deadlineMs: 500
settlingMs: 150
paceMsPerS: 120
views: [space-time, cluster]
show:
  client: [asks, alice#1]
  store: [carried out, queue]
keys:
  w: { do: write(alice x), label: write }
  r: { do: read(alice x), label: read }
knobs:
  i:
    key: i
    label: requests numbered
    values:
      off: { label: "no" }
      on:
        label: "yes"
        roles:
          client: { config: { idempotencyKeys: true } }
          store: { config: { deduplicate: true } }

predictions:
  - id: lost-reply
    ask: The write arrives and n1 does the work. Its reply is lost. How does Alice's write end?
    run: { do: "write(alice x)@0 drop(reply alice#1)@200", untilMs: 650 }
    options:
      - say: OK, since n1 did what she asked.
        why: Tempting, since n1 does hold the value. But OK is what Alice hears, and she heard nothing.
      - say: NO, since something went wrong.
        why: Tempting, since silence feels like failure. A NO would have to come from n1, and n1 carried the write out.
        misconceptions: [M13]
      - say: "?, since she heard nothing either way."
        why: She waits half a second and gives up. The write happened; she has no way to know.
        truth: alice.write#1 unknown and n1 has x=1
  - id: two-copies
    ask: Alice writes 1. On its way the message is duplicated, and both copies arrive. How often does n1 carry the write out?
    run: { do: "write(alice x)@0 duplicate(request alice#1)@50", untilMs: 650 }
    options:
      - say: Once, since it sees that the two are the same.
        why: Tempting, since you see that they are. To n1 they are two requests that say the same; it has nothing to tell them apart.
        truth: measure applied of n1 = 1
      - say: Twice.
        why: Nothing marks the second as a copy, so n1 does it again. With the switch for numbered requests on, it would have known.
        truth: measure applied of n1 = 2
      - say: Never, since a doubled message is damaged and thrown away.
        why: Tempting, since networks do throw damaged packets away. A copy is not damaged; it is a perfectly good request.
        truth: measure applied of n1 = 0

goals:
  - id: first-ok
    say: Alice writes and gets an OK
    when: alice.write ok
    tips:
      - The keys of this lab stand in the line at the bottom. One of them writes.
      - Press w. The write is on its way, but time stands still. The space bar lets it run.
      - Press w, then space, and watch the line reach n1 and come back.
    solution: write(alice x)@0
    wrong:
      - { do: read(alice x)@0, because: A read asks for the value and writes nothing. }
  - id: ghost
    say: Alice has a ?, yet n1 holds her value
    when:
      any:
        - alice.write#1 unknown and n1 has x=1
        - alice.write#2 unknown and n1 has x=2
        - alice.write#3 unknown and n1 has x=3
        - alice.write#4 unknown and n1 has x=4
        - alice.write#5 unknown and n1 has x=5
    tips:
      - The write must arrive, and the answer must not. Which of the two messages do you have to stop?
      - Press w and step with the right arrow until n1 has sent its reply. Then tab to the space-time picture.
      - Down selects the reply, enter opens its menu, choose drop. Then space, and wait until she gives up.
    solution: write(alice x)@0 drop(reply alice#1)@200
    wrong:
      - {
          do: write(alice x)@0 drop(request alice#1)@50,
          because: The request itself was lost. Alice has a ? and n1 has nothing.,
        }
      - { do: write(alice x)@0, because: The reply came home. That is an OK. }
  - id: refused
    say: Alice gets a NO
    when: alice.write fail
    tips:
      - A NO is an answer that n1 gives. It says no when it has too much to do.
      - n1 works on one request and lets one wait. A third that comes meanwhile is sent away.
      - Press w three times before you let time run, then space.
    solution: write(alice x)@0 write(alice x)@0 write(alice x)@0
    wrong:
      - { do: write(alice x)@0 write(alice x)@0, because: "One is worked on, one waits: both get an OK." }
      - { do: write(alice x)@0 drop(request alice#1)@50, because: "A lost request ends in a ?. Nobody said no." }
  - id: overtaken
    say: n1 carries out Alice's second write before her first
    when: see out-of-order
    tips:
      - Two writes leave in order. To arrive out of order, the first must be kept back.
      - Press w, tab to the space-time picture, select the message and choose hold. Then press w again.
      - When the second write has its OK, select the held message again and choose release or deliver now.
    solution: write(alice x)@0 hold(request alice#1)@25 write(alice x)@50 deliver(request alice#1)@400
    wrong:
      - { do: write(alice x)@0 write(alice x)@50, because: "Left alone, this line keeps the order." }
  - id: harmless
    say: A request arrives twice and is carried out once
    when: did duplicate and alice.write ok and measure calls of n1 >= 2 and measure applied of n1 = 1
    knobs: { i: "on" }
    tips:
      - Duplicate a request with the switch off and read how often n1 has carried it out. Then try the switch.
      - Reset with !, turn the switch with i, press w, and duplicate the message on its way.
      - With the switch on n1 remembers the number of a request it has had, and answers from memory.
    solution: write(alice x)@0 duplicate(request alice#1)@50
    wrong:
      - {
          knobs: { i: "off" },
          do: write(alice x)@0 duplicate(request alice#1)@50,
          because: Without numbers n1 takes the copy for a new request.,
        }
      - { knobs: { i: "on" }, do: write(alice x)@0, because: Nothing arrived twice. }

claims:
  - id: question-mark-done
    say: When the reply is lost, Alice has a ? and n1 holds the value.
    run: { do: write(alice x)@0 drop(reply alice#1)@200 }
    seeds: 20
    expect: alice.write#1 unknown and n1 has x=1
  - id: question-mark-not-done
    say: When the request is lost, Alice has the same ? and n1 holds nothing.
    run: { do: write(alice x)@0 drop(request alice#1)@50 }
    seeds: 20
    expect: alice.write#1 unknown and measure applied of n1 = 0
  - id: unknown-on-a-bad-line
    say: With one message in five lost, about a third of the writes end in a ?.
    run: { do: link(alice|n1 loss=0.2)@0 write(alice x)@10 }
    seeds: 1000
    expect: alice.write#1 unknown
    in: [0.3, 0.42]
  - id: done-all-the-same
    say: In about a sixth of all runs the write ends in a ? though n1 carried it out.
    run: { do: link(alice|n1 loss=0.2)@0 write(alice x)@10 }
    seeds: 1000
    expect: alice.write#1 unknown and n1 has x=1
    in: [0.12, 0.2]
  - id: third-is-refused
    say: Of three writes at once the third gets a NO, which n1 never carries out.
    run: { do: write(alice x)@0 write(alice x)@0 write(alice x)@0 }
    seeds: 20
    expect: alice.write ok min 2 and alice.write fail and measure applied of n1 = 2
  - id: numbered-is-once
    say: With numbers a request that arrives twice is carried out once, without them twice.
    run: { knobs: { i: "on" }, do: write(alice x)@0 duplicate(request alice#1)@50 }
    seeds: 20
    expect: measure applied of n1 = 1 and alice.write#1 ok
