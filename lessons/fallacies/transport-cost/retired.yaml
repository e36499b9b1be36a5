# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: deltas
    position: 4
    ask: An app names its cached version in each request, and gets only what has changed since. Profiles are edited all the time. How many reads are stale?
    run: { knobs: { who: edited, gzip: once, copies: asked, updates: delta }, untilMs: 400 }
    options:
      - say: None of them
        why: The app asks every time, and the delta brings its version up to date.
        truth: measure ok of app >= 200 and measure stale-reads = 0
      - say: One per edit
        why: The app waits for the response before it shows the profile.
        truth: measure stale-reads >= 1 and measure stale-reads <= 20
      - say: About half
        why: That would need a TTL cache, which answers without asking.
        truth: measure stale-reads >= 21

goals:
  - id: only-the-name
    position: 1
    say: Names for less than $5
    why: The response shrank from 352 kB to 1 kB. Headers are now 98 % of it, so the next saving is to make fewer requests.
    needs: [fields]
    knobs: { who: app }
    steps:
      - { say: the app has all its names, when: measure ok >= 200 }
      - { say: the bill is below $5, when: measure ok >= 200 and measure cost <= 5 }
    tips:
      - Which part of the bar does the app use?
      - The picture is never shown, and it weighs 100 kB.
      - Press c twice, then space.
    solution: { knobs: { fields: name }, untilMs: 400 }
    wrong:
      - { untilMs: 400, because: The whole profile is sent for each name. }
      - { knobs: { fields: face }, untilMs: 400, because: The picture alone costs more than $200. }
  - id: squeezed-once
    position: 2
    say: Cheap and fast
    why: The API compresses a profile once, keeps those bytes until the next edit, and sends them to everyone. It pays with memory instead of CPU time.
    needs: [gzip]
    steps:
      - { say: the bill is at most $300, when: measure ok >= 200 and measure cost <= 300 }
      - { say: nobody waits over 100 ms, when: measure ok >= 200 and measure latency max <= 100 }
    tips:
      - How many different responses are there among the 200?
      - A profile need not be compressed again for each of them.
      - Press z until it says "once per edit". Then space.
    solution: { knobs: { gzip: once }, untilMs: 400 }
    wrong:
      - { knobs: { gzip: each }, because: Two cores cannot compress that many responses. }
      - { knobs: { gzip: each, format: binary }, because: "Even in binary, compressing each response builds a queue." }
      - { untilMs: 400, because: Without compression it costs $792. }
      - { knobs: { format: binary }, untilMs: 400, because: "The binary format is quick, but saves too little." }
  - id: short-way
    position: 3
    say: Profiles at no charge
    why: Traffic within a zone is free. The lab leaves out that each edit must reach api2 across the border, and that api2 itself costs money.
    needs: [asks]
    knobs: { who: zone }
    steps:
      - { say: orders has its profiles, when: measure ok of orders >= 200 }
      - { say: the bill is $0, when: measure ok of orders >= 200 and measure cost = 0 }
    tips:
      - Only what goes from one zone to another is billed.
      - Fewer bytes still cost something. Keep them inside the zone.
      - Press o, then space.
    solution: { knobs: { who: zone, asks: near }, untilMs: 400 }
    wrong:
      - { knobs: { who: zone }, untilMs: 400, because: Each profile comes from the other zone. }
  - id: whole
    position: 4
    say: Fresh profiles for $100
    why: Asking every time costs a round trip and 1 kB, but is never stale. Compression shrinks the profiles that still have to be sent.
    needs: [copies, gzip]
    tradeoff: true
    steps:
      # `app open` keeps the run going after the first stale read, so that the whole bill can be seen.
      - { say: no profile is stale, when: measure ok of app >= 200 and (not see stale-read or app open) }
      - { say: the bill is at most $100, when: measure ok of app >= 200 and measure cost <= 100 }
    lost:
      - when: measure ok of app >= 200 and see stale-read
        because: Until the TTL runs out the app does not ask, so it misses edits.
    tips:
      - The app has most profiles already. It needs to know whether they have changed.
      - The app has to ask each time, and changed profiles have to be small.
      - Choose ETag with i and "once per edit" with z. Then press space.
    solution: { knobs: { who: edited, copies: asked, gzip: once }, untilMs: 400 }
    wrong:
      - {
          knobs: { who: edited, copies: used, gzip: once },
          untilMs: 400,
          because: "A TTL is cheapest, because the app does not ask. So it misses edits.",
        }
      - knobs: { who: edited, copies: both, gzip: once }
        untilMs: 400
        because: The app sends its ETag only after the TTL has run out.
      - {
          knobs: { who: edited, copies: asked },
          untilMs: 400,
          because: "Nothing is stale, but the profiles that are sent whole cost too much.",
        }
      - {
          knobs: { who: edited, copies: asked, gzip: each },
          because: "Compressing each response builds a queue, so the app asks again before it has an ETag.",
        }
  - id: names
    position: 5
    say: Names for less than $5
    why: Headers are now 98 % of a response, so the next saving is to make fewer requests.
    needs: [fields]
    knobs: { who: comments }
    steps:
      - { say: the bill is below $5, when: measure ok >= 50 and measure cost <= 5, now: "${cost}", column: bill }
    lost:
      - { when: measure ok >= 50 and knob fields=face, because: "The picture is never shown, and it weighs 100 kB." }
      - when: measure ok >= 50 and knob fields=all and knob format=binary
        because: That saves 43 %, but the app still throws nearly all of it away.
    tips:
      - Which part of a profile does the app show?
      - No format is as small as a field that is left out.
      - Press c twice.
    solution: { knobs: { fields: name } }
    wrong:
      - { knobs: { format: binary }, because: "That saves 43 %, but the app still throws nearly all of it away." }
      - { knobs: { fields: face }, because: The picture alone costs more than $200. }
