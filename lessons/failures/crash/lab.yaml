# A hospital keeps allergies on several machines. Restart them one after the other, with their disks or without.
nodes:
  n1..n5: { role: store }
  alice: { role: doctor, at: n1 }
  bob: { role: kitchen, at: n2 }
roles:
  doctor: { protocol: client, kind: client, config: { stick: true, timeoutMs: 2000 } }
  kitchen: { protocol: client, kind: client, config: { stick: true, timeoutMs: 2000 } }
  store:
    protocol: quorum
    config:
      hintedHandoff: false
      readRepair: off
      antiEntropyMs: 0
      heartbeatMs: 80
      suspectMs: 300
      replicaTimeoutMs: 60000 # the message that n3 misses is no reason to take it for dead
      requestTimeoutMs: 2000
network:
  latencyMs: { uniform: { min: 15, max: 30 } }
  fifo: true
untilMs: 8000
deadlineMs: 2000
settlingMs: 1500
openAtMs: 300
map:
  - "alice     n1          n4"
  - "                 n3     "
  - "bob       n2          n5"
cards:
  store: ["{allergy}"]
cardSets:
  suspects: { store: ["{suspects} dead?"] }
words: { no suspects: "", no allergy: "-", unanswered: no answer }
story:
  asks write: "{client} sends the note to {at}"
  answered write: "{client}'s note is saved"
  asks read: "{client} asks {at} about allergies"
  answered read: "{client} reads: {value}"
  unanswered: "{client} gives up without an answer"
  refused read: n2 is still copying, so it says no
  suspect: "{node} {suspects|suspect} {whom}"
  trust: "{node} {hears|hear} {whom} again"
  has copied what the others hold: "{node} has copied the notes"
  stale-read: "{by} does not see the note"
  refused-at-live-node: ""
  diverged: ""
  converged: ""
keys:
  w:
    do: "drop(replicate to n3)@when(sent replicate to n3) write(alice allergy nuts)"
    label: note nuts
    tells: Alice notes nuts, and n3 will miss it
  r: { do: read(bob allergy), label: look it up }
  e: { do: "crash(n2)@0 restart(n2 disk-lost)@600", label: new disk, tells: "n2 gets a new, empty disk" }
  o: { do: "crash(n2) restart(n2)@600", label: reboot n2, tells: n2 crashes and reboots }
  k: { do: crash(n1), label: kill n1, tells: n1 crashes }
  K: { do: "crash(n1,n3)", label: kill n1 and n3, tells: n1 and n3 crash }
  p: { do: "cut(n3|others)", label: isolate n3, tells: A partition isolates n3 }
knobs:
  size:
    key: n
    label: machines
    values:
      three: { label: three, without: [n4, n5], set: { store.n: 3, store.r: 2, store.w: 2 } }
      four: { label: four, without: [n5], set: { store.n: 4, store.r: 3, store.w: 3 } }
      five: { label: five, set: { store.n: 5, store.r: 3, store.w: 3 } }
      two: { label: two, without: [n3, n4, n5], set: { store.n: 2, store.r: 2, store.w: 2 } }
  rejoin:
    key: g
    label: new n2
    values:
      at-once: { label: serves now }
      copies: { label: copies first, set: { store.rejoin: copy-first } }

predictions:
  - id: amnesia
    ask: Alice's note is on n1 and n2. Then n2 gets a new, empty disk. When it is back, n1 crashes. n2 and n3 are running. What does Bob read?
    run: { do: "w@400 e@1000 k@2200 r@2400", untilMs: 4500 }
    options:
      - id: nuts-two-of-three-had-saved-the-note
        say: Nuts
        why: They had, but one of the two has crashed and the other has forgotten.
        misconceptions: [restarting-is-enough]
        truth: bob.read ok ="nuts"
      - id: nothing-no-allergy-is-known
        say: No allergy is known
        why: n2 has forgotten the note, and n3 never had it. Two of three answered, so the answer counts.
        truth: bob.read ok =null
      - id: no-answer-n2-is-known-to-be-empty
        say: He gets no answer at all
        why: Nobody knows. The others heard nothing for a moment, and then n2 was back.
        misconceptions: [crashes-are-noticed]
        truth: bob.read unknown or bob.read fail
  - id: two
    ask: Two machines, and both have the note. n1 crashes, and Bob asks n2. What does he get?
    run: { knobs: { size: two }, do: "write(alice allergy nuts)@400 k@800 r@1500", untilMs: 3800 }
    options:
      - id: nuts-n2-has-the-note
        say: Nuts
        why: n2 has it, but a reader has to hear from more than half. Of two machines, that is both.
        misconceptions: [one-spare-is-enough]
        truth: bob.read ok ="nuts"
      - id: no-answer-as-long-as-n1-is-down
        say: No answer
        why: More than half of two is two, and n2 cannot tell a dead n1 from one that is cut off.
        truth: bob.read unknown
      - id: an-error-because-n2-knows-that-n1-is-dead
        say: The error "n1 is dead"
        why: n2 does not know that. It has heard nothing for a while, and a broken cable sounds the same.
        misconceptions: [crashes-are-noticed]
        truth: bob.read fail
  - id: reboot
    ask: Alice's note is on the disks of n1 and n2. n2 crashes and reboots. Then n1 crashes for good. Bob reads from n2 and n3. What does he get?
    run: { do: "w@400 o@1000 k@2200 r@2400", untilMs: 3200 }
    options:
      - say: Nuts
        why: n2 lost its memory, but the note was on its disk.
        truth: bob.read ok ="nuts"
      - say: No allergy is known
        why: n3 knows of none, but the newer of the two answers counts.
        truth: bob.read ok =null
      - say: He gets no answer at all
        why: n2 is back, so two of the three can answer.
        truth: not bob.read ok

goals:
  - id: suspect
    say: A running machine is suspected
    steps:
      - { say: n1 is dead and was noticed, when: 'n1 is down and (n2 shows suspects=n1 or n2 shows suspects="n1 n3")' }
      - { say: n3 runs and seems dead, when: see false-suspicion at n3 }
    tips:
      - A machine is suspected when nobody hears it for 0.3 s.
      - Kill n1 and let time run. Then isolate n3, and let time run again.
      - Press k, p and space.
    solution: k@500 p@1000
    wrong:
      - { do: k@500 p@1000 heal@1100, because: "The partition healed in less than 0.3 s." }
  - id: kept
    say: Bob reads nuts after all
    steps:
      - { say: the note is saved, when: alice.write ok }
      - { say: n2 has a new disk, when: did restart and n2 is up }
      - { say: n1 is down, when: n1 is down }
      - { say: Bob reads nuts, when: 'bob.read ok ="nuts" from n2 after restart and n2 has allergy="nuts"' }
    lost:
      - {
          when: did restart and not alice.write invoked,
          because: "The note has to be saved before the disk is replaced.",
        }
      - when: did restart and n1 is down and not n2 has allergy="nuts" and not n3 has allergy="nuts"
        because: n1 is down, and n2 has not copied the note from it.
    tips:
      - n2 must not answer before it knows what the others know.
      - n2 can only copy the note while n1 is still up.
      - Press g, w and space. Then e, wait until n2 has its note back, then k and r.
    solution: { knobs: { rejoin: copies }, do: w@400 e@1000 k@2200 r@2400 }
    wrong:
      - { do: w@400 e@1000 k@2200 r@2400, because: "n2 answered at once, and had forgotten the note." }
      - {
          knobs: { rejoin: copies },
          do: w@400 e@1000 k@1300 r@2400,
          because: "n1 crashed before n2 could copy from it.",
        }
      - {
          knobs: { rejoin: copies },
          do: w@400 k@1200 r@1500,
          because: "n2 still had its old disk, and the note on it.",
        }
  - id: spare
    say: Two machines crash, and Bob reads nuts
    steps:
      - { say: n1 and n3 are down, when: "n1,n3 is down" }
      - { say: Bob reads nuts, when: 'bob.read ok ="nuts" after crash' }
    lost:
      - when: n1,n3 is down and bob.read unknown and not knob size=five
        because: The replicas that are left are not more than half, so there is no quorum.
    tips:
      - More than half of the machines have to be left.
      - The survivors must outnumber the two that crash.
      - Press n until there are five. Then w, space, K and r.
    solution: { knobs: { size: five }, do: w@400 K@1200 r@1600 }
    wrong:
      - { do: w@400 K@1200 r@1600, because: "One of three is left, and one is not more than half." }
      - {
          knobs: { size: four },
          do: w@400 K@1200 r@1600,
          because: "Two of four are left, and half is not more than half.",
        }

claims:
  - id: unnoticed
    say: Right after a crash nobody has noticed.
    run: { do: "k@800", untilMs: 1000 }
    seeds: 20
    expect: not n2 shows suspects=n1 and not n3 shows suspects=n1
  - id: noticed
    say: Half a second after it everybody has.
    run: { do: "k@800", untilMs: 1300 }
    seeds: 20
    expect: n2 shows suspects=n1 and n3 shows suspects=n1
  - id: amnesia
    say: Two of three with one that lost its disk answer without the note.
    run: { do: "w@400 e@1000 k@2200 r@2400", untilMs: 4500 }
    seeds: 20
    expect: alice.write ok and bob.read ok =null
  - id: with-disk
    say: Had n2 kept its disk, Bob would have read the note.
    run: { do: "w@400 crash(n2)@1000 restart(n2)@1600 k@2200 r@2400", untilMs: 4500 }
    seeds: 20
    expect: bob.read ok ="nuts"
  - id: copied
    say: A machine that copies first answers with the note.
    run: { knobs: { rejoin: copies }, do: "w@400 e@1000 k@2200 r@2400", untilMs: 4500 }
    seeds: 20
    expect: bob.read ok ="nuts"
  - id: three-go-on
    say: Three go on without one, and two do not.
    run: { do: "w@400 k@1200 r@1600", untilMs: 3800 }
    seeds: 10
    expect: bob.read ok ="nuts"
  - id: same-screen
    say: Two machines stop whether the other one is dead or cut off, and the survivor sees the same.
    run: { knobs: { size: two }, over: { fault: [crash(n1), "cut(n1|n2)"] }, do: "$fault@800 r@1500", untilMs: 3800 }
    seeds: 10
    expect: bob.read unknown and n2 shows suspects=n1
