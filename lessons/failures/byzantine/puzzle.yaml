# The generals' algorithm assumes that messages arrive in time. A late report counts as "retreat", like a second lie.
nodes:
  n1..n4: { role: general }
roles:
  general: { protocol: generals, config: { atMs: 100, roundMs: 150, everyMs: 1500 } }
network: { latencyMs: 25, fifo: true }
script: lie(n1 equivocate)@0
openAtMs: 1400
untilMs: 2200
map:
  - "n1              n2"
  - "n3              n4"
cards:
  general: ["→ {order}", "{report 1}", "{report 2}", "{report 3}"]
words:
  nothing: ""
  n2 attack: "n2: attack"
  n2 retreat: "n2: retreat"
  n3 attack: "n3: attack"
  n3 retreat: "n3: retreat"
  n4 attack: "n4: attack"
  n4 retreat: "n4: retreat"
  n2 -: "n2: ?"
  n3 -: "n3: ?"
  n4 -: "n4: ?"
colours:
  attack: cyan
  retreat: magenta
  "n2: attack": cyan
  "n2: retreat": magenta
  "n3: attack": cyan
  "n3: retreat": magenta
  "n4: attack": cyan
  "n4: retreat": magenta
panels:
  generals:
    kind: cluster
    title: who says what
    nodes: n1..n4
    centre: n1
    wire:
      - "{*.n1}"
      - { text: no order, tint: old, when: did crash or did cut or did drop, anyRun: true }
      - { text: late, when: '* has order="attack" or * has order="retreat"', tint: lit }
    lines:
      - - { text: "{*.report 2}", when: did crash or did cut or did drop, anyRun: true }
        - {
            text: "n2: late",
            when: '* shows "report 2"="n2 -" and (* has order="attack" or * has order="retreat")',
            tint: lit,
          }
        - {
            text: "n3: late",
            when: '* shows "report 2"="n3 -" and (* has order="attack" or * has order="retreat")',
            tint: lit,
          }
        - "{*.report 2}"
      - - { text: "{*.report 3}", when: did crash or did cut or did drop, anyRun: true }
        - {
            text: "n3: late",
            when: '* shows "report 3"="n3 -" and (* has order="attack" or * has order="retreat")',
            tint: lit,
          }
        - {
            text: "n4: late",
            when: '* shows "report 3"="n4 -" and (* has order="attack" or * has order="retreat")',
            tint: lit,
          }
        - "{*.report 3}"
    status:
      - { text: attacks, when: '* has order="attack"', tint: strong }
      - { text: retreats, when: '* has order="retreat"', tint: strong }
    notes: [{ text: late = retreat, when: did link, tint: lit }]
story:
  n1 decided: n1 gives its orders
screenLetters: { d: f }
handsOn:
  messages:
    request from n1: order
    replicate from n2..n4: report

keys:
  a: { do: link(n1>n4 latencyMs=600), label: delay n1 to n4, tells: n1's order to n4 will be late }
  b: { do: link(n2>n4 latencyMs=600), label: delay n2 to n4, tells: n2's report to n4 will be late }
  c: { do: link(n3>n4 latencyMs=600), label: delay n3 to n4, tells: n3's report to n4 will be late }
  d: { do: link(n4>n2 latencyMs=600), label: delay n4 to n2, tells: n4's report to n2 will be late }
  e: { do: link(n4>n3 latencyMs=600), label: delay n4 to n3, tells: n4's report to n3 will be late }

results:
  - { say: Honest generals who attack, who: '* has order="attack" and not * is lying', of: n1..n4 }
  - { say: Honest generals who retreat, who: '* has order="retreat" and not * is lying', of: n1..n4 }

puzzle:
  say: Split the honest generals
  steps:
    # The first battle takes nine messages, and the next orders three.
    - { say: n2 attacks again, when: n2 has order="attack" and measure messages >= 13 }
    - { say: n3 and n4 retreat, when: 'n3,n4 has order="retreat"' }
  lost:
    - when: n2 has order="retreat" and (n4 has order="attack" or n4 has order="retreat")
      because: n2 retreats too. It needs to hear "attack" from both n1 and n4.
  remarks:
    - when: did link and n4 shows n1=attack and n4 shows n2=attack
      text: n4 still heard "attack" twice, which is a majority.
    - when: did link and n3 shows n2=attack and n3 shows n4=attack
      text: n3 still heard "attack" twice, which is a majority.
  tips:
    - Each general has three reports. Which must go missing to change the majority?
    - Take one "attack" from n3 and one from n4, without changing what n4 passes on to n2.
    - Press b, e and space.
  why:
    works: n3 and n4 each lost one "attack". Silence counts as "retreat", so a late report did the work of a second liar.
    tempting: Delaying n1's order changes what n4 reports, so n2 retreats as well.
    production: Never let a timeout cast a vote. PBFT waits for a quorum, so delays can stall it but cannot split it.
    at: 'n3,n4 has order="retreat"'
  solution: b@1400 e@1400
  wrong:
    - { do: a@1400 e@1400, because: 'n4 got no order, so it reported "retreat", and n2 retreated as well.' }
    - { do: c@1400 e@1400, because: 'n3 was reporting "retreat" anyway, so n4 still attacks.' }
