# No page uses these. They stay for scripts and saved progress.
goals:
  - id: carts
    position: 3
    say: Always accept an item
    needs: [carts]
    why: Only one replica is sure to have an item, so the checkout asks all three. It does the waiting, and it fails in the partition.
    lost:
      - {
          when: measure latency of eu3 max >= 11,
          because: "Adding an item waited for another city. Only W1 stays in Berlin.",
        }
      - {
          when: see stale-read by us3,
          because: "The checkout asked only Chicago, and the latest item had not arrived there.",
        }
    steps:
      - { say: run the whole day, when: knob day=over }
      - { say: "every add is OK in 10 ms", when: measure latency of eu3 max <= 10 and measure unserved of eu3 = 0 }
      - { say: no stale cart at checkout, when: measure operations of us3 >= 1 and not see stale-read by us3 }
    tips:
      - An add must not wait for another city. How many replicas can it wait for?
      - With W1 only one replica is sure to have the latest cart. How many must the checkout ask, so that this one is among them?
      - Press c until it says W1 R3, then space, and wait for the end of the day.
    solution: { knobs: { carts: one-all } }
    wrong:
      - { because: "With W2, every add waits for Lisbon." }
      - { knobs: { carts: one-one }, because: "Some carts at the checkout are stale." }
      - { knobs: { carts: all-one }, because: "Then nobody can fill a cart during the partition." }
  - id: all-four
    position: 4
    say: Meet every need
    tradeoff: true
    needs: [likes, balances]
    why: No single setting would do. Berlin and Lisbon are two of three, so W2 R2 serves Europe even while Chicago is cut off.
    lost:
      - {
          when: measure latency of likes max >= 11,
          because: "Likes waited for another city, although a stale count would do.",
        }
      - {
          when: measure latency of us2 max >= 11,
          because: "A login check waited for another city. It can only afford R1.",
        }
      - {
          when: measure latency of eu3 max >= 11,
          because: "Adding to a cart waited for another city. It can only afford W1.",
        }
      - {
          when: "see stale-read by us2,us3,pia",
          because: "With W1 R1, a read can miss a confirmed write. Only likes can live with that.",
        }
      - {
          when: measure unserved of balances >= 1,
          because: "Billing waited for all three replicas, so Chicago's outage reached Europe.",
        }
    steps:
      - {
          say: "likes: at once, always",
          when: knob day=over and measure latency of likes max <= 10 and measure unserved of likes = 0,
        }
      - {
          say: "login checks: fast, never stale",
          when: knob day=over and measure latency of us2 max <= 10 and measure unserved of us2 = 0 and not see stale-read by us2,
        }
      - {
          say: "carts: fast adds, not stale",
          when: knob day=over and measure latency of eu3 max <= 10 and measure unserved of eu3 = 0 and not see stale-read by us3,
        }
      - {
          say: "billing: never fails or is stale",
          when: knob day=over and measure unserved of balances = 0 and not see stale-read by pia,
        }
    tips:
      - In each service, can the writer afford to wait? Can the reader?
      - Logins and carts are right. Likes and billing must not wait for all three replicas.
      - Choose W1 R1 for likes, W3 R1 for logins, W1 R3 for carts and W2 R2 for billing. Then press space.
    solution: { knobs: { likes: one-one, logins: all-one, carts: one-all } }
    wrong:
      - { because: "That one setting suits only billing." }
      - {
          knobs: { likes: one-one, logins: one-one, carts: one-one, balances: one-one },
          because: "All four are fast, but only likes can afford stale reads.",
        }
      - {
          knobs: { likes: one-one, logins: all-one, carts: one-all, balances: one-all },
          because: "During the partition nobody can read an address.",
        }
