tracks:
  - { id: start, title: Start here, lessons: [how-to-use-the-lab] }
  - { id: own, title: Our own, lessons: [two-sites] }
