# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: switch-back
    position: 2
    ask: Blue runs v1 and green runs v2, and recs has enough capacity for v2. You switch from green to blue while green is busy with some requests. The load balancer only changes where new requests go. Which requests fail?
    run: { knobs: { deployed: green, live: green }, do: l@470, untilMs: 1000 }
    options:
      - say: None of them
        why: Green finishes the requests in progress, and blue takes the new ones.
        truth: measure unserved = 0 and measure ok >= 7
      - id: those-that-green-has
        say: The ones in progress
        why: They would fail if you shut green down at the switch.
        truth: measure unserved >= 1 and measure unserved <= 3
      - say: All, for 2 s
        why: Blue is already running, so nothing has to be deployed.
        truth: measure unserved >= 4

goals:
  - id: big-bang
    position: 1
    say: Release v2 to everybody
    why: The tests never called the real recs. With v2 on every server, the fault hit every user at once.
    steps:
      - { say: 16 requests fail, when: measure fail >= 16, now: "{fail} so far" }
    tips:
      - v1 does not need recs, but v2 does.
      - Put v2 on every server while recs is down.
      - Press a and space.
    solution: x@0 a@100
    wrong:
      - { do: x@0, untilMs: 3000, because: v1 never calls recs. }
  - id: canary
    position: 2
    say: Find the fault cheaply
    why: A little traffic was enough to show the fault. The servers on v1 kept working during the rollback.
    steps:
      - { say: v2 shows its fault, when: measure fail >= 1 }
      - { say: then all run v1 again, when: measure fail >= 1 and knob deployed=none }
      - { say: at most 7 failures, when: measure fail >= 1 and measure fail <= 7, now: "{fail} so far" }
    lost:
      - when: measure fail >= 8
        because: Each v2 server fails 4 requests during the rollback, so that was too many servers.
    tips:
      - Every server with v2 fails 2 requests a second until the rollback is over.
      - One server is enough to see the fault.
      - Press o and space.
    solution: x@0 o@100
    wrong:
      - do: x@0 e@100
        untilMs: 4000
        because: All four servers keep failing during the rollback.
      - do: x@0 w@100
        untilMs: 4000
        because: Two servers fail 8 requests during the rollback alone.
  - id: back-to-blue
    position: 3
    say: Get back to blue
    why: Green kept serving until blue was up. Switching back is instant only if you pay to keep blue running.
    steps:
      - { say: blue gets 8 requests, when: "measure calls of n1,n2 >= 8" }
      - { say: no request fails, when: measure ok >= 1 and measure unserved = 0 }
    tips:
      - What happens to a request for a server that is still starting?
      - Switch only once blue is up.
      - Press S and space. When blue is up, press l.
    solution: { knobs: { deployed: green, live: green }, do: "z@0 s@100 l@2000" }
    wrong:
      - knobs: { deployed: green, live: green }
        do: z@0 s@100 l@100
        untilMs: 3000
        because: Blue was not up yet. Switching back is instant only while blue keeps running.
