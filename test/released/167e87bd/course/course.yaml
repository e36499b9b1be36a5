tracks:
  - id: post
    title: The post office
    about: What happens when two customers come at once.
    lessons: [one-counter]
