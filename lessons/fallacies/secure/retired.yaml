# No page uses these. They stay for scripts and saved progress.
goals:
  - id: recognised
    position: 2
    say: Stop the man in the middle
    needs: [certificate]
    why: No authority vouches for the attacker's key under the bank's name, so the phone hangs up before it sends the payment.
    steps:
      - { say: the attacker reads nothing, when: alice.add returned and you shows reads="nothing yet" }
      - { say: the payment is cancelled, when: alice.add fail }
    lost:
      - {
          when: knob signed=yes and not you shows reads="nothing yet",
          because: "A signature hides nothing. The phone's encrypted link still ended at the attacker.",
        }
      - {
          when: measure applied of bank >= 1,
          because: "The phone's encrypted link ended at the attacker, so he read the payment.",
        }
    tips:
      - Who is being fooled, the phone or the bank?
      - The phone has to check who answers before it sends anything.
      - Press c, then w, then space.
    solution: { knobs: { travel: tls, certificate: checked }, do: w@500 }
    wrong:
      - {
          knobs: { travel: tls },
          do: x@200 w@500,
          because: "Without the check, the phone takes the attacker for the bank.",
        }
  - id: made-up
    position: 3
    say: Rob her anyway
    why: TLS proved to the phone who the bank is. Nothing proved to the bank who was asking.
    steps:
      - { say: the bank pays $500 or more, when: measure applied of bank >= 1 and not alice.add ok }
    tips:
      - You cannot get into Alice's connection, but you can open one of your own.
      - The bank shows everybody its certificate. It never asks for theirs.
      - Press z, then space.
    solution: { knobs: { travel: tls, certificate: checked }, do: z@200 }
    wrong:
      - {
          knobs: { travel: tls, certificate: checked, signed: "yes" },
          do: z@200,
          because: "The bank wants Alice's signature, and you cannot make it.",
        }
  - id: copies
    position: 4
    say: One payment, no replay
    needs: [fresh]
    why: The nonce catches a quick replay. The timestamp catches a late one, so the bank need not keep nonces for ever.
    steps:
      - { say: Alice paid $20 once, when: bank has kiosk=20 }
      - { say: 2 replays are refused, when: measure fact refused of bank >= 2, now: "so far: {fact refused of bank}" }
    tips:
      - A quick replay and a late one need different checks.
      - The nonce stops the quick replay, and the timestamp stops the late one.
      - Press f until the bank checks both. Then w, s and space.
    solution: { knobs: { travel: sealed, signed: "yes", fresh: both }, do: w@200 s@1500 }
    wrong:
      - {
          knobs: { travel: sealed, signed: "yes", fresh: number },
          do: w@200 s@1500,
          because: "After 180 s the bank has forgotten the nonce.",
        }
      - {
          knobs: { travel: sealed, signed: "yes", fresh: time },
          do: w@200 s@1500,
          because: "The first replay is only seconds old.",
        }
  - id: window
    position: 5
    say: Let Alice in, keep replays out
    needs: [window]
    tradeoff: true
    why: The window must exceed the clock's error. Clocks can be fast too, so a timestamp is valid for 5 + 5 minutes. That is how long to keep its nonce.
    steps:
      - { say: her payment succeeds, when: alice.add ok }
      - { say: your replay is refused, when: alice.add ok and measure fact refused of bank >= 1 }
    lost:
      - { when: alice.add fail, because: "Her clock is slow, so even her new payment looks 3 minutes old." }
      - {
          when: measure applied of bank >= 2,
          because: "The nonce was forgotten, and at 3 + 11 minutes the timestamp was still inside the window.",
        }
    tips:
      - How old does her payment look when it arrives? And 11 minutes later?
      - The window has to lie between those two ages, 3 and 14 minutes.
      - Press m until the window is 5. Then l and space.
    solution:
      knobs: { travel: sealed, signed: "yes", fresh: both, memory: long, window: five }
      do: l@0
      untilMs: 700000
    wrong:
      - knobs: { travel: sealed, signed: "yes", fresh: both, memory: long, window: two }
        do: l@0
        because: Her clock is slow, so even her new payment looks 3 minutes old.
      - knobs: { travel: sealed, signed: "yes", fresh: both, memory: long, window: fifteen }
        do: l@0
        untilMs: 700000
        because: The nonce was forgotten, and at 3 + 11 minutes the timestamp was still inside the window.
