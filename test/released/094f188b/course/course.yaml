# The tracks and the order of their lessons. The lesson b of the track a is the folder a/b.
tracks:
  - id: cafe
    title: Cafe
    lessons: [prices]
gallery:
  - { id: old-price, title: The old price, about: The till misses a change., lesson: cafe/prices, goal: old-price }
