items:
  - { id: far, kind: run, stem: Bob is an ocean away., prediction: far, misconceptions: [M49, M10] }
