# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: whose
    position: 3
    ask: You control the web service, whose policy lets it read orders. Alice is logged in, Bob and Carol are not. Whose orders can you read?
    run:
      {
        knobs: { place: inside, certificates: web, rule: least },
        do: "get(program alice)@200 get(program bob)@700 get(program carol)@1200",
        untilMs: 1800,
      }
    options:
      - say: Nobody's
        why: web has to read orders to show them to customers.
        truth: measure ok of program = 0
      - say: Only Alice's
        why: The policy knows only web, not who is logged in.
        truth: measure ok of program = 1
      - say: Everybody's
        why: The policy says that web may read orders. It does not say whose.
        truth: measure ok of program = 3

goals:
  - id: token
    position: 2
    say: Limit the damage
    knobs: { place: shopping }
    needs: [token]
    why: web needs Alice's token to serve her, so the intruder has it too. Bob and Carol have not logged in, so there is no token to steal.
    steps:
      - { say: web can still serve Alice, when: program.get ok key alice }
      - { say: "Bob's and Carol's are safe", when: program.get fail key bob and program.get fail key carol }
    lost:
      - when: program.get ok key bob and program.get returned key alice
        because: orders asks only for web's certificate, so the attacker can read every customer's orders.
    tips:
      - web's certificate says nothing about customers. What could?
      - Make orders demand a token. Only Alice has one, once she has logged in.
      - Press i, b, e and space.
    solution: { knobs: { place: shopping, certificates: "yes", rule: least, token: "yes" }, do: b@200 e@200 }
    wrong:
      - {
          knobs: { place: shopping, certificates: "yes", rule: least },
          do: b@200 e@1200,
          because: "orders does not look at the token.",
        }
      - {
          knobs: { place: shopping, certificates: "yes", rule: least, token: "yes" },
          do: e@200,
          because: "Without a login there is no token, and nobody gets anything.",
        }
