items:
  - id: what-a-question-mark-says
    kind: single
    stem: Alice's write ended in a ?. What follows?
    misconceptions: [M13]
    options:
      - say: It was not carried out.
        why: Tempting, since no answer feels like a no. You made a ghost yourself, a write with a ? that n1 holds.
        misconception: M13
      - say: It was carried out, and the answer was lost.
        why: Tempting, since that is what you saw first. Had the request been lost instead, her ? would look the same.
      - say: Nothing, except that she heard no answer in time.
        right: true
        why: The request, the work or the reply may have gone missing, or may be late. From her side they look alike.
  - id: two-copies
    kind: run
    stem: One more run before you go.
    misconceptions: [M13]
    prediction: two-copies
  - id: whose-no
    kind: single
    stem: Which of these is a NO?
    misconceptions: [M13]
    options:
      - say: n1 answers that it has too much to do and did not begin.
        right: true
        why: It came from n1, and it says that nothing was done. That is certain, so Alice may safely ask elsewhere.
      - say: Alice's program gives up after half a second.
        why: Tempting, since her program reports an error. It is her own clock that spoke; n1 said nothing.
        misconception: M13
      - say: The reply of n1 ends in a ✗ in the picture.
        why: Tempting, since something failed before your eyes. Alice cannot see the picture. She has a ?.
  - id: reading-the-slant
    kind: single
    stem: In the space-time picture one message line is much flatter than the others. What does it say?
    misconceptions: [M13]
    options:
      - say: That message was under way for longer.
        right: true
        why: Time goes to the right. A line that goes far to the right on its way down took a long time.
      - say: That message was larger.
        why: Tempting, since large things are slow. The picture shows when it left and when it came, nothing about its size.
      - say: The two machines are further apart.
        why: Tempting on a map. The lanes are always as far apart as they are drawn; only time has a scale here.
  - id: order-of-a-ghost
    kind: order
    stem: Bring the making of a ghost write into order.
    misconceptions: [M13]
    steps:
      - say: Alice sends her write.
        why: Nothing can be done before she asks.
      - say: n1 carries it out.
        why: A ghost is a write that happened, so the request has to arrive first.
      - say: The reply of n1 is lost.
        why: The reply leaves only after the work, and it is the message that must not arrive.
      - say: Alice gives up and writes down a ?.
        why: She waits out her time first. By then x has long been changed.
