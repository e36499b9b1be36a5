# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: wider
    position: 3
    ask: A 1 MB picture takes 158 ms over a link with a round trip of 150 ms. How long does it take with 100 times the bandwidth?
    run: { knobs: { what: picture, wire: wide }, do: read(alice picture)@0, untilMs: 400 }
    options:
      - id: 2-ms
        say: About 2 ms
        why: Only the 8 ms spent sending the bytes get shorter. The ocean is as wide as before.
        truth: measure latency of alice <= 5
        misconceptions: [bandwidth-shortens-the-trip]
      - id: 80-ms
        say: About 80 ms
        why: Crossing the ocean and coming back takes 150 ms, whatever the bandwidth.
        truth: measure latency of alice >= 40 and measure latency of alice <= 100
        misconceptions: [bandwidth-shortens-the-trip]
      - id: 150-ms
        say: About 150 ms
        why: Sending takes 0.08 ms instead of 8 ms. The round trip still takes 150 ms.
        truth: measure latency of alice >= 149 and measure latency of alice <= 153
  - id: cached-nearby
    position: 4
    ask: A CDN near Alice and Dave caches pictures for 60 s. Alice loads one from a shop 150 ms away. Then the shop goes down, and Dave asks for it for the first time. What does he get?
    run: { knobs: { what: cdn }, do: read(alice picture)@0 k@300 read(dave picture)@400, untilMs: 800 }
    options:
      - id: the-picture-in-20-ms
        say: The picture, in 18 ms
        why: Alice has filled the cache, so his request never crosses the ocean.
        truth: measure latency of dave >= 17.5 and measure latency of dave <= 18.5
      - id: the-picture-in-170-ms
        say: The picture, in 176 ms
        why: Only the first visitor waits for the shop. Everybody shares this cache.
        truth: measure latency of dave >= 21
      - say: No picture
        why: Until the TTL runs out, the CDN does not even ask the shop.
        truth: not dave ok

goals:
  - id: fast-page
    position: 3
    needs: [batch]
    say: The page opens in 0.2 s
    why: One call for all 1,000 prices crosses the ocean once. Even two calls in a row would take 0.3 s.
    knobs: { what: prices, distance: ocean }
    steps:
      - { say: "all 1,000 prices in time", when: measure latency of alice min <= 200 }
    lost:
      - when: measure latency of alice min >= 201 or measure waiting of alice >= 1.6
        because: Every batch costs a round trip of 150 ms, and there is time for only one.
    tips:
      - How many round trips fit into 0.2 s?
      - One call has to carry every price.
      - Choose 1,000 with i, then press r and space.
    solution: { knobs: { batch: all }, do: r@0, untilMs: 400 }
    wrong:
      - because: "Batches of 100 still make ten calls, one after the other."
        knobs: { batch: hundred }
        do: r@0
        untilMs: 3000
  - id: at-once
    position: 4
    needs: [flight]
    say: 1,000 calls in 0.2 s
    why: The round trips overlap, so Alice waits for about one. The shop still has to handle 1,000 calls.
    knobs: { what: prices, distance: ocean }
    steps:
      - { say: "the shop got 1,000 calls", when: "measure calls of shop >= 1000", now: "so far: {calls of shop}" }
      - { say: the page opened in 0.2 s, when: measure latency of alice min <= 200 }
    lost:
      - { when: measure waiting of alice >= 1.6, because: Each call waits for the one before. }
    tips:
      - The calls do not need one another's answers.
      - Let the browser send all of them at once.
      - Press a, then r and space.
    solution: { knobs: { flight: all }, do: r@0, untilMs: 400 }
    wrong:
      - { because: "Each call waits for the one before.", do: r@0, untilMs: 3000 }
  - id: batch-size
    position: 5
    say: The page opens in 0.3 s
    why: Ten calls of 100 prices cross the ocean together, and the shop works on all ten in parallel.
    knobs: { what: busy, distance: ocean }
    needs: [batch]
    tradeoff: true
    steps:
      - { say: "all 1,000 prices in time", when: measure latency of alice min <= 300 }
    lost:
      - when: (knob batch=one or knob batch=ten) and measure waiting of alice >= 1
        because: Small batches need many rounds of ten calls, and each round crosses the ocean.
    tips:
      - Small batches need more round trips. Large ones take longer in the shop.
      - What is the smallest batch size that fits 1,000 prices into ten calls?
      - Choose 100 with i, then press r and space.
    solution: { knobs: { what: busy, batch: hundred }, do: r@0, untilMs: 400 }
    wrong:
      - because: Twenty calls need two rounds, and each round crosses the ocean.
        knobs: { what: busy, batch: fifty }
        do: r@0
        untilMs: 2000
      - because: Each of the two calls spends 500 ms in the shop. Ten calls could share that work.
        knobs: { what: busy, batch: half }
        do: r@0
        untilMs: 2000
      - because: One call looks up all 1,000 prices in turn. Ten calls could share that work.
        knobs: { what: busy, batch: all }
        do: r@0
        untilMs: 2000
  - id: old-price
    position: 7
    needs: [copy]
    say: Serve a stale price
    why: A cache does not hear of changes, so its copy can be wrong until the TTL runs out.
    knobs: { what: kept }
    steps:
      - { say: Alice loads $3, when: 'alice.read ok ="$3"' }
      - { say: the price rises to $4, when: 'shop has page="$4"' }
      - { say: she still gets $3, when: see stale-read by alice }
      - { say: "a minute later, $4", when: 'see stale-read by alice and alice.read ok ="$4"' }
    lost:
      - when: knob copy=off and alice.read ok ="$4"
        because: Without a cache, the browser asks the shop every time.
      - when: alice.read ok ="$4" and not alice.read ok ="$3"
        because: The price rose before Alice's first load reached the shop, so $3 was never cached.
      - when: alice.read ok ="$4" and not see stale-read
        because: The TTL had run out before Alice looked again.
    tips:
      - The shop always answers with the current price, so the old one has to come from somewhere else.
      - Turn the cache on and fill it before the price changes.
      - Press c. Then press r, w, r and m, with space after each.
    solution:
      { knobs: { what: kept, copy: "on" }, do: 'write(bob page "$3")@0 r@100 w@400 r@600 m@700', untilMs: 62000 }
    wrong:
      - because: The price changed only after Alice's last load.
        knobs: { what: kept, copy: "on" }
        do: 'write(bob page "$3")@0 r@100 r@400 w@600'
        untilMs: 900
