# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: without-adverts
    position: 1
    ask: A shop fetches the cart and the ads, and renders its page once it has both. The ad server dies. Which of three customers see a cart?
    run: { do: x@1100 r@1500, untilMs: 3500 }
    options:
      - id: all-three-without-adverts
        say: All three
        why: The shop could send the carts alone. But it was built to wait for both parts.
        truth: ann.read ok and jo.read ok and mia.read ok
        misconceptions: [unimportant-parts-do-no-harm]
      - id: only-one-or-two-of-them
        say: One or two
        why: The ads are on every page, so their loss affects every customer alike.
        truth: (ann.read ok or jo.read ok or mia.read ok) and not (ann.read ok and jo.read ok and mia.read ok)
      - id: nobody
        say: None of them
        why: The shop waits for both parts, and one of them never comes.
        truth: not ann.read ok and not jo.read ok and not mia.read ok
  - id: two-failures
    position: 3
    ask: Ads are optional. n1 holds Ann's cart. The ad server dies, and so do the shards n2 and n3. What does Ann get?
    run: { knobs: { extras: optional }, do: "x@1100 k@1100 crash(n3)@1100 read(ann cartA)@1500", untilMs: 2500 }
    options:
      - id: her-whole-cart
        say: Her cart
        why: Shards are independent. Ann only needs n1, and the shop leaves out the ads.
        truth: ann.read ok =tea
      - say: An empty cart
        why: A stand-in might show an empty cart, but her own shard is up.
        truth: ann.read ok and not ann.read ok =tea
      - say: An error message
        why: Shards hold different data, so n1 needs no majority.
        truth: not ann.read ok

goals:
  - id: page-without-adverts
    position: 2
    say: Sell without ads
    needs: [extras]
    why: The shop now gives up on the ads instead of the page. It loses some ad income, and keeps its sales.
    steps:
      - { say: the ad server is dead, when: ads is down }
      - {
          say: all three see their carts,
          when: ann.read ok after crash and jo.read ok after crash and mia.read ok after crash,
        }
    tips:
      - The shop waits for the ads. Must it?
      - An optional part can be left out.
      - Press m until the ads are optional, then x, r and space.
    solution: { knobs: { extras: optional }, do: x@1100 r@1200 }
    wrong:
      - { do: x@1100 r@1200, because: The shop sends no page without the ads. }
      - { knobs: { extras: optional }, do: r@1100, because: The ad server is up. }
  - id: stand-in
    position: 4
    say: Accept the write
    needs: [sloppy]
    steps:
      - { say: Jo gets an OK for the ink, when: jo.write ok after crash }
    why: n3 took the write in place of n2. The sale is saved, but Jo's cart is now in two places.
    tips:
      - As long as only n2 may accept writes for Jo's cart, she has to wait for it.
      - A sloppy quorum lets another node accept them.
      - Press o, then w, then space.
    solution: { knobs: { extras: optional, sloppy: sloppy }, do: k@150 w@1100 }
    wrong:
      - { knobs: { extras: optional }, do: k@150 w@1100, because: Only n2 may accept the write. }
  - id: handed-over
    position: 5
    say: Make the cart whole
    steps:
      - { say: n2 has pen and ink, when: n2 has cartB=pen and n2 has cartB=ink }
      - { say: n3 has dropped the hint, when: 'n2 has cartB=ink and not n3 shows "hint for n2"="cartB=\"ink\""' }
    why: n3 kept trying to reach n2, and dropped its copy only when n2 had confirmed the ink.
    tips:
      - n3 has the ink and waits for n2.
      - Start n2 again, and let time pass.
      - Press v, then space.
    solution: { knobs: { extras: optional, sloppy: sloppy }, do: k@150 w@160 K@1200 }
    wrong:
      - { knobs: { extras: optional, sloppy: sloppy }, do: k@150 w@160, because: n2 is still dead. }
