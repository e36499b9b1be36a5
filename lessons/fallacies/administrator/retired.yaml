# No page uses these. They stay for scripts and saved progress.
goals:
  - id: rotated
    position: 1
    say: Rotate without an outage
    why: While everybody accepts both certificates, it does not matter who moves first.
    needs: [plan]
    tradeoff: true
    knobs: { scene: certificate, office: strict }
    steps:
      - { say: all trust only the new one, when: owners shows trusts="new" }
      - { say: no purchase has failed, when: measure ok >= 1 and measure fail = 0, now: "failed: {fail}" }
    lost:
      - { when: knob plan=local and measure fail >= 1, because: "2 am is a different moment in each office." }
      - when: knob plan=utc and measure fail >= 1
        because: "2 am UTC is outside the bank's maintenance window, so it switches late."
      - when: knob plan=windows and measure fail >= 1
        because: Whoever swaps first no longer trusts the neighbours that have not swapped yet.
      - { when: knob plan=stay and measure fail >= 1, because: The old certificates have expired. }
    tips:
      - While some have changed and others have not, each must accept what the other shows.
      - Choose the plan in which old and new are accepted side by side.
      - Press m until the plan says "side by side", then space.
    solution: { knobs: { scene: certificate, plan: overlap } }
    wrong:
      - {
          because: "2 am is a different moment in each office.",
          knobs: { scene: certificate, plan: local },
          untilMs: 40000,
        }
      - {
          because: "2 am UTC is outside the bank's maintenance window, so it switches late.",
          knobs: { scene: certificate, plan: utc },
          untilMs: 40000,
        }
  - id: noticed
    position: 2
    say: The team notices
    why: The probe now takes the customers' path, so it fails when they do.
    needs: [probe]
    knobs: { scene: setting }
    steps:
      - { say: the CDN refuses purchases, when: knob setting=new }
      - { say: the alarm rings, when: team shows alarm="ringing" }
    lost:
      - when: knob probe=inside and measure fail of customers >= 4
        because: "Purchases fail at the CDN, but the probe bypasses it."
    tips:
      - The probe goes straight to the shop. Which way do customers go?
      - Send the probe through the CDN.
      - Press o, then space.
    solution: { knobs: { scene: setting, probe: outside }, do: e@12000, untilMs: 20000 }
    wrong:
      - {
          because: "Purchases fail at the CDN, but the probe bypasses it.",
          knobs: { scene: setting },
          do: e@12000,
          untilMs: 24000,
        }
