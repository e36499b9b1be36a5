items:
  - id: looked-up-once
    kind: line
    stem: The kitchen moved an hour ago, and DNS knows. This program still calls the old address. Which line does it?
    language: python
    misconceptions: [registries-know-who-is-alive, dns-changes-at-once, addresses-belong-to-one-service]
    code: |
      address = dns.look_up("kitchen.internal")

      while True:
        order = next_order()
        answer = call(address, order)
        if answer is None:
          tell_customer("Please try again")
    options:
      - line: 1
        right: true
        why: The program asks DNS only once, when it starts. It should ask again from time to time.
      - line: 5
        why: This calls the address that the program knows. Nobody has told it that there is a new one.
        misconception: dns-changes-at-once
      - line: 7
        why: The customer can try again, but the program will call the same address.
  - id: another
    kind: single
    stem: The shop sends an order to n1 and gets no answer. May it send the order to n3 now?
    misconceptions: [no-answer-means-not-done]
    options:
      - say: Yes, because n1 did not take it
        why: n1 may have taken it and died before it could answer.
        misconception: no-answer-means-not-done
      - say: Only if the service can see that it is the same order
        right: true
        why: n1 may have taken it. With a number of its own the order counts once, wherever it arrives.
      - say: Yes, if DNS still names n3
        why: That says where n3 is. It does not say what n1 did with the order.
  - id: between
    kind: order
    stem: A machine dies that gets 100 calls a second. A registry keeps the list. What happens, in which order?
    misconceptions: [registries-know-who-is-alive]
    steps:
      - say: calls to the machine fail
        why: The callers notice first.
      - say: the registry misses its reports
        why: One missing report can be a lost message, so the registry waits for more.
      - say: the callers get a new list
        why: The registry tells them at once, but only after it has noticed.
      - say: all calls go to other machines
        why: Only now is everything as before.
  - id: load
    kind: estimate
    stem: 600 busy servers now keep a DNS answer for 5 s instead of 300 s. How many questions a second does DNS get?
    unit: a second
    answer: 120
    within: 1.5
    misconceptions: [dns-changes-at-once]
    why: Each server asks once in 5 s, so 600 servers ask 120 times a second. Before it was 2.
    low: It is more. Each of the 600 servers asks once in 5 s.
    high: It is fewer. A server asks only once in 5 s, however often it calls the service.
  - id: tenant
    kind: multiple
    stem: A dead machine's address now belongs to another service. What keeps orders from ending up there?
    misconceptions: [registries-know-who-is-alive, addresses-belong-to-one-service]
    options:
      - say: the caller checks the name in the certificate
        right: true
        why: The other service cannot show a certificate for this name, so the caller says nothing.
      - say: a health check calls the address every 2 s
        why: The other service is healthy and answers. The check asks whether somebody is there, not who.
        misconception: addresses-belong-to-one-service
      - say: orders name the service that they are for
        right: true
        why: The other service can see that an order is not for it, and refuse.
      - say: DNS answers are kept for 5 s only
        why: That makes mistakes shorter. It does not prevent them.
        misconception: registries-know-who-is-alive
  - id: name-or-address
    kind: single
    stem: '"Never write kitchen.internal into a configuration, because the service can move." What do you say?'
    misconceptions: [registries-know-who-is-alive, dns-changes-at-once]
    options:
      - say: Right. Write the address, it needs no DNS.
        why: The address is what changes when the service moves. The name stays.
        misconception: dns-changes-at-once
      - say: A name is fine if the program asks again in time.
        right: true
        why: DNS can lead the name to another address, and the program hears of it when it asks.
      - say: A name is fine, because DNS is always up to date.
        why: DNS may be, but the answers that programs keep are not.
        misconception: registries-know-who-is-alive
