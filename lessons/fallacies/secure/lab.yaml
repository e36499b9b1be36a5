# Alice pays for coffee beans over a café's Wi-Fi, and the learner is the attacker between her phone and the bank.
nodes:
  alice: { role: payer }
  you: { role: attacker }
  bank: { role: bank }
roles:
  payer: { protocol: secure-client, kind: client, config: { server: pay, name: bank, verify: false, timeoutMs: 4000 } }
  attacker: { protocol: interceptor, kind: client, config: { passTo: bank, victim: alice, account: kiosk } }
  bank: { protocol: secure-server, config: { windowMs: 60000, rememberMs: 120000 } }
# Whoever asks for the bank in this Wi-Fi gets the attacker's address.
addresses: { pay: you }
network: { latencyMs: 100, fifo: true }
model: counter
initial: 0
untilMs: 400000
deadlineMs: 5000
map:
  - "alice  you     bank"
cards:
  attacker: ["{reads}"]
  bank: ["paid ${kiosk}", "refused {refused}"]
words:
  nothing: "0"
  add 20: $20
  add 500: $500
  add 900: $900
  nothing yet: ""
  kiosk=20: read $20
  kiosk=20 signed: read $20
  a box: cannot read
  bank?: who are you?
  I am bank: "I am the bank"
  for bank: encrypted
  refused: no ✗
called: { you: you }
story:
  asks add: "{client} pays ${value}"
  asks write: You wait for the next payment
  asks put: You ask for $500, as Alice
  asks append: You replay the payment
  answered write: ""
  answered put: ""
  answered append: ""
  refused append: You have nothing to replay yet
  answered: "{client}'s phone says: paid"
  refused add: "{client}'s phone says: failed"
  refused: "{node} refuses it: {reason}"
  unanswered: "{client} gets no answer"
  applied: "{node} pays"
  reads: "You read it: ${input}"
  changes: "You make it ${to}"
  cannot read: You cannot read it
  duplicate-applied: ""
keys:
  w: { do: add(alice kiosk 20), label: Alice pays }
  x: { do: write(you change 900), label: alter the next }
  z: { do: put(you forge 500), label: forge $500 }
  s:
    {
      do: append(you replay 1)@when(alice.add returned) append(you replay 1)@180000,
      label: replay twice,
      tells: You replay it now and in 3 min,
    }
knobs:
  travel:
    label: messages
    values:
      plain: { label: plain text }
      tls:
        label: encrypted with TLS
        set:
          {
            payer.encryption: connection,
            attacker.encryption: connection,
            attacker.impersonates: true,
            bank.encryption: connection,
          }
      sealed:
        label: encrypted for the bank
        set: { payer.encryption: box, attacker.encryption: box, bank.encryption: box }
  certificate:
    key: c
    label: certificate
    values:
      ignored: { label: not checked }
      checked: { label: checked, set: { payer.verify: true } }
  signed:
    key: i
    label: signatures
    values:
      "no": { label: not checked }
      "yes": { label: checked, set: { payer.signs: true, attacker.signs: true, bank.signatures: true } }
  fresh:
    key: f
    label: bank checks
    restarts: true
    values:
      none: { label: neither }
      number: { label: nonce, set: { bank.freshness: nonce } }
      time: { label: timestamp, set: { bank.freshness: window } }
      both: { label: both, set: { bank.freshness: both } }

predictions:
  - id: padlock
    ask: The app encrypts everything, but takes any certificate. You answer in the bank's name and try to make $20 into $900. What happens?
    run: { knobs: { travel: tls }, do: x@200 w@500, untilMs: 2500 }
    options:
      - id: you-cannot-read-it-20-is-paid
        say: The bank pays $20
        why: The message was encrypted for whoever answered, and that was you.
        truth: bank has kiosk=20
        misconceptions: [encrypted-means-safe]
      - id: your-change-breaks-the-message-nothing-is-paid
        say: The message is corrupted
        why: You can open this message, so you write a new one for the bank.
        truth: not bank has kiosk=20 and not bank has kiosk=900
        misconceptions: [encrypted-means-safe]
      - id: 900-is-paid-and-her-phone-says-ok
        say: The bank pays $900
        why: The app never checked whose key it was, so it encrypted the payment for you.
        truth: bank has kiosk=900 and alice.add#1 ok
      - id: the-app-notices-you-nothing-is-paid
        say: The app refuses to pay
        why: It would notice if it checked the certificate.
        truth: alice.add#1 fail
        misconceptions: [encrypted-means-safe]
  - id: four-times
    ask: Alice signs her payment and encrypts it for the bank. You cannot read or change it, but you copy it and send it three more times. How many times does the bank pay?
    run:
      knobs: { travel: sealed, certificate: checked, signed: "yes" }
      do: w@200 append(you replay 1)@1500 append(you replay 1)@1500 append(you replay 1)@1500
      untilMs: 3500
    options:
      - id: never
        say: Not at all
        why: The first message is Alice's own, and it arrives.
        truth: measure applied of bank = 0
      - id: once
        say: Only once
        why: The replays have the same signature as the first message, and the bank looks at nothing else.
        truth: measure applied of bank = 1
        misconceptions: [signed-means-new]
      - id: twice
        say: Two times
        why: The bank compares nothing, so the third replay looks as good as the first.
        truth: measure applied of bank = 2
        misconceptions: [signed-means-new]
      - say: Four times
        why: Each replay has Alice's real signature.
        truth: measure applied of bank = 4
  - id: altered
    ask: Alice signs a payment of $20 and sends it unencrypted. You change it to $900, and leave her signature on it. The bank checks signatures. What does it pay?
    run: { knobs: { signed: "yes" }, do: x@200 w@500, untilMs: 2000 }
    options:
      - say: Nothing
        why: The signature fits only the message that Alice wrote.
        truth: alice.add fail and measure applied of bank = 0
      - say: Her $20
        why: The bank can tell that the message was changed, but not what it said before.
        truth: bank has kiosk=20
      - say: Your $900
        why: Unlike a signature on paper, this one is computed from every byte.
        truth: bank has kiosk=900

goals:
  - id: nine-hundred
    say: She pays $900 without knowing it
    steps:
      - {
          say: the bank paid $900,
          when: bank has kiosk=900 or bank has kiosk=920 or bank has kiosk=940 or bank has kiosk=960,
        }
      - { say: Alice's phone says OK, when: alice.add ok }
    tips:
      - Her payment passes through your hands.
      - Decide first what to change. Then let her pay.
      - Press x, then w, then space.
    solution: x@200 w@500
    wrong:
      - { do: w@200 x@1500, because: The payment has passed before you change anything. }
  - id: recognised
    say: Stop the man in the middle
    steps:
      - { say: the attacker reads nothing, when: you shows reads="nothing yet" }
      - { say: her phone refuses to pay, when: alice.add fail }
    lost:
      - { when: measure applied of bank >= 1, because: "The phone encrypted the payment for your key, so you read it." }
    tips:
      - Who is being fooled, the phone or the bank?
      - The phone has to check whose key it gets before it sends anything.
      - Press c, then w, then space.
    solution: { knobs: { travel: tls, certificate: checked }, do: w@500 }
    wrong:
      - {
          knobs: { travel: tls },
          do: x@200 w@500,
          because: "Without the check the phone takes your key for the bank's.",
        }
  - id: made-up
    say: Rob her anyway
    steps:
      - { say: the bank pays $500 or more, when: measure applied of bank >= 1 and not alice.add ok }
    tips:
      - You cannot get into Alice's connection, but you can open one of your own.
      - The bank shows everybody its certificate. It asks nobody for theirs.
      - Press z, then space.
    solution: { knobs: { travel: tls, certificate: checked }, do: z@200 }
    wrong:
      - {
          knobs: { travel: tls, certificate: checked, signed: "yes" },
          do: z@200,
          because: "The bank wants Alice's signature, and you cannot make it.",
        }
  - id: copies
    say: One payment, no replay
    steps:
      - { say: Alice paid $20 once, when: bank has kiosk=20 }
      - {
          say: both replays are refused,
          when: measure fact refused of bank >= 2,
          now: "so far: {fact refused of bank}",
        }
    tips:
      - A quick replay and a late one need different checks.
      - The nonce stops the quick replay, and the timestamp stops the late one.
      - Press f until the bank checks both. Then w, s and space.
    solution: { knobs: { travel: sealed, signed: "yes", fresh: both }, do: w@200 s@1500 }
    wrong:
      - {
          knobs: { travel: sealed, signed: "yes", fresh: number },
          do: w@200 s@1500,
          because: "After three minutes the bank has forgotten the nonce.",
        }
      - {
          knobs: { travel: sealed, signed: "yes", fresh: time },
          do: w@200 s@1500,
          because: "The first replay is only seconds old.",
        }

claims:
  - id: padlock
    say: An app that takes any certificate pays what the attacker writes.
    run: { knobs: { travel: tls }, do: x@200 w@500, untilMs: 3000 }
    seeds: 20
    expect: bank has kiosk=900 and alice.add#1 ok
  - id: looked
    say: An app that checks the certificate sends nothing.
    run: { knobs: { travel: tls, certificate: checked }, do: x@200 w@500, untilMs: 3000 }
    seeds: 20
    expect: alice.add#1 fail and measure applied of bank = 0 and you shows reads="nothing yet"
  - id: signed
    say: A bank that checks signatures does not pay what somebody else asks for in Alice's name.
    run: { knobs: { travel: tls, certificate: checked, signed: "yes" }, do: z@200, untilMs: 3000 }
    seeds: 20
    expect: measure applied of bank = 0 and measure fact refused of bank = 1
  - id: four-times
    say: A signed payment is carried out as often as it is sent.
    run: { knobs: { travel: sealed, signed: "yes" }, do: "w@200 append(you replay 3)@1500", untilMs: 3000 }
    seeds: 20
    expect: measure applied of bank = 4
  - id: fresh
    say: A nonce stops the quick replay, a timestamp the late one, and only both stop both.
    run:
      { knobs: { travel: sealed, signed: "yes" }, over: { fresh: [number, time] }, do: w@200 s@1500, untilMs: 200000 }
    seeds: 5
    expect: measure applied of bank = 2
