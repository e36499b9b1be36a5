# No page uses these. They stay for scripts and saved progress.
goals:
  - id: outvoted
    position: 2
    say: One liar, and all others attack
    needs: [army]
    why: Each now holds the same three reports. One liar takes four generals. Every further liar takes three more, and another round of reports.
    steps:
      - { say: n1 lies, when: n3 shows n1=retreat }
      - { say: the honest ones attack, when: 'n4 is up and n2,n3,n4 has order="attack"' }
    lost:
      - when: n3 shows n1=retreat and n2,n3 has order="retreat"
        because: n2 and n3 each have one report against one, and a tie means retreat.
    tips:
      - Two reports can tie. How many would rule out a tie?
      - With four generals everybody hears three reports.
      - Press g, then x, then space.
    solution: { knobs: { generals: four }, do: x@0 }
    wrong:
      - { knobs: { generals: four, army: three }, do: x@0, because: "n2 and n3 each have a tie, so they retreat." }
      - { knobs: { generals: four }, do: z@0, because: "n1 told everybody the same. This time n1 should lie." }
