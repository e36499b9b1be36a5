switchLetters: hidden
tracks:
  - id: cafe
    title: Cafe
    lessons: [prices]
