title: Monday
lessons:
  - lesson: start/one-click
    pages: [2, 3, 5, 9]
    locked: [5]
  - lesson: cap/cp-or-ap
    locked: [2, 6]
