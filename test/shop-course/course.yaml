# A lesson in the older form, whose moves line up and whose answers have pictures of their own.
tracks:
  - id: start
    title: Start here
    lessons: [one-click]
