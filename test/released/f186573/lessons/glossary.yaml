entries:
  - { id: site, term: site, says: A place with machines of its own. }
