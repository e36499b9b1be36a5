# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: logging
    position: 2
    ask: Messages take 0.1 s. West sells 0.07 s after East, and a sale is lost. Now debug logging delays each message from West by 0.3 s. What does the same test show?
    run: { knobs: { logging: debug }, do: a@200 b@270, untilMs: 1400 }
    options:
      - id: 9-left-the-same-bug
        say: 9 tickets are left
        why: Logging takes time, so it changes the order of the messages.
        truth: db has tickets=9
        misconceptions: [same-input-same-result]
      - id: 8-left-no-bug
        say: 8 tickets are left
        why: West's read now arrives after East's write.
        truth: db has tickets=8
      - say: West's sale fails
        why: West is slower, but it gets its answers.
        truth: not west ok

goals:
  - id: search
    position: 1
    say: Find every line of West's sale
    why: West passed the id on to DB, so one search finds the lines on both machines, however wrong their clocks are.
    when: knob search=west-id
    tips:
      - Which machines take part in a sale?
      - One field has the same value in West's lines and in DB's line about that sale.
      - Press i.
    solution: a@200 b@270 i@1000
    wrong:
      - { do: a@200 b@270 h@1000, because: "DB logs its part of the sale under its own host name." }
      - { do: a@200 b@270 j@1000, because: "That id belongs to East's sale." }
  - id: fix
    position: 4
    say: Make the test pass
    needs: [fix]
    why: With the lock, West cannot read until East has written, however slow East is. The price is that West waits.
    knobs: { east-lag: "on" }
    steps:
      - { say: both servers sell a ticket, when: east ok and west ok and measure operations = 2 }
      - { say: DB says 8 left, when: db has tickets=8 }
    lost:
      - { when: see lost-update, because: "The sales still overlap, so the test fails." }
    tips:
      - West must not read between East's read and East's write.
      - A faster network changes the timing, but the sales can still overlap.
      - Press g until it says lock, then r and space.
    solution: { knobs: { fix: lock }, do: r@1000 }
    wrong:
      - { do: r@1000, because: "Without a fix the test fails, as it should." }
      - { knobs: { fix: faster }, do: r@1000, because: "East is still slow, so the sales still overlap." }
