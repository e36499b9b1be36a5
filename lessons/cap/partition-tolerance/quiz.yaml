items:
  - id: tender
    page: nobody-picks-the-p
    kind: single
    stem: '"We have spare links, so our database need not tolerate partitions." One day the spares fail too. What should they expect?'
    misconceptions: [pick-two-of-three, consistent-stores-stop]
    options:
      - say: A clean failover to one side
        why: Each side may assume that the other is dead. A clean failover is a plan for partitions, and they have made none.
        misconception: pick-two-of-three
      - say: Errors or stale answers
        right: true
        why: While messages are lost, a database cannot keep every promise. Here nobody has decided which one may break.
      - say: Slower answers, but all of them right
        why: A node that is cut off cannot learn the right answer, and the partition may last for any length of time.
        misconception: pick-two-of-three
      - say: A safe stop on both sides
        why: A database stops only if somebody built it that way, and then it is not available.
        misconception: consistent-stores-stop
  - id: which-tolerate
    page: a-stricter-store
    kind: multiple
    stem: n1 is cut off for an hour. Which databases tolerated it?
    misconceptions: [pick-two-of-three, consistent-stores-stop]
    options:
      - say: "It promised one value. n1 refused for an hour."
        right: true
        why: There was one value the whole time. The database never promised that n1 answers.
      - say: "It promised answers. Both sides wrote, then merged."
        right: true
        why: Both sides answered, as promised. It had not promised that they agree during the partition.
      - say: "It promised one value. Both sides wrote."
        why: For an hour there were two values, so the promise was broken.
        misconception: pick-two-of-three
      - say: "It promised equal replicas. They still differ."
        why: The partition is over and the replicas differ, so the promise is broken.
  - id: newer-wins
    page: compare-the-lists
    kind: single
    stem: Offices confirm writes on their own. After a partition, anti-entropy keeps the later timestamp. What does that rule throw away?
    misconceptions: [copies-soon-agree]
    options:
      - say: Nothing that was written
        why: The offices end up with the same list only because one price was thrown away.
        misconception: copies-soon-agree
      - say: A write that had no OK yet
        why: Each office says OK at once, before it knows of the other price.
      - say: A write that had its OK
        right: true
        why: Alice had an OK for $20, but Bob's price had a later timestamp and replaced it.
      - say: The write of the smaller side
        why: The price with the earlier timestamp is dropped, whichever side has it.
  - id: which-line
    page: the-line-is-repaired
    kind: line
    stem: After a short partition two offices differ forever. Which line relies on a perfect network?
    misconceptions: [good-networks-lose-nothing]
    language: go
    code: |
      func (o *Office) Set(p Price) error {
        p.Time = o.clock.Now()
        for _, other := range o.others {
          go other.Send(p)
        }
        err := o.disk.Write(p)
        if err != nil {
          return err
        }
        return nil
      }
    options:
      - line: 2
        why: The timestamp matters only when an office has both prices, and here none does.
      - line: 6
        why: If the disk fails, the caller hears of it.
      - line: 4
        right: true
        why: The price is sent once, and nobody checks whether it arrived. If it is lost, nobody sends it again.
      - line: 10
        why: It says OK before the others have the price. That is fine if they get it later.
  - id: detour
    page: compare-the-lists
    kind: run
    misconceptions: [copies-soon-agree]
    prediction: detour
