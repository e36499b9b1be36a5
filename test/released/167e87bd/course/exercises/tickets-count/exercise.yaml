title: "Tickets 1: count"
about: Give each customer the next number.
project: Tickets
file: tickets
order: 1
runs: 30
after: post/one-counter
minutes: 5

task: |
  Alice calls `take {}`. Answer `{ number }` with a number that you have not given out before.

  Register the last number as `last` with `machine.inspect`.

machines:
  alice: { runs: customer, client: true, oneAtATime: true }
  office: { runs: solution }

rules:
  unique: No number is given out twice
  answered: The last customer gets a number

starter: { breaks: unique, empty: true }
card: ["last {last}"]

tips:
  - What does the second customer get?
  - Remember the last number.
  - Add one to it for each call.

reasons: |
  A counter never repeats itself.
