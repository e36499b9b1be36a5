items:
  - id: busy-clients-stay
    page: the-old-answer-lives-on
    explainedIn: none
    assumed: The cache assumed that a service does not move while it is in use.
    reasoning: true
    standalone: true
    kind: line
    stem: A service moved an hour ago. Clients may keep a DNS answer for a minute. The quiet ones have followed, but the busy ones still call the old address. Which line is at fault?
    language: python
    misconceptions: [dns-changes-at-once]
    code: |
      def address_of(name):
        entry = cache.get(name)
        if not entry or entry.until < now():
          entry = dns.look_up(name)
          cache[name] = entry
        entry.until = now() + entry.ttl
        return entry.address
    options:
      - line: 2
        why: Caching is fine, as long as an entry expires.
      - line: 3
        why: This test is right. For a busy client, it never comes true.
      - line: 4
        why: This would get the new address, but busy clients never reach it.
      - line: 6
        right: true
        why: Every use extends the entry's life, so a busy client never asks again. Set the expiry only after a lookup.
  - id: another
    page: a-shorter-memory
    underMore: true
    assumed: Keeping keys on one machine assumes that a retry reaches the same machine.
    optional: true
    kind: single
    stem: A shop sends an order to North and gets no answer. When is it safe to send it to West?
    misconceptions: [no-answer-means-not-done]
    options:
      - say: Once the request to North has timed out
        why: North may have taken it and died before it could answer.
        misconception: no-answer-means-not-done
      - say: If both kitchens share idempotency keys
        right: true
        why: North may have taken it. With a key that both recognise, the order counts once, wherever it arrives.
      - say: Only if DNS still lists West
        why: That says where West is. It does not say what North did with the order.
      - say: If it gets a new idempotency key
        why: A new key makes it a new order, so both kitchens may bake it.
  - id: dns-outage
    page: a-shorter-memory
    explainedIn: none
    assumed: The clients assumed that DNS can always tell them where a service is now.
    optional: true
    reasoning: true
    standalone: true
    kind: single
    stem: 1,000 busy clients, started at different times, each keep a DNS answer for 5 minutes. Then they discard it and ask again. DNS goes down for one minute. How many clients see errors?
    options:
      - say: None
        why: Few answers are fresh when the outage begins. Some have only seconds left.
        misconception: a-cache-outlasts-an-outage
      - say: About 200
        right: true
        why: A fifth of the answers expire in any one minute. To ride out an outage, keep using the old answer when a lookup fails.
      - say: About 800
        why: That many still have more than a minute left on their answer, and notice nothing.
      - say: All 1,000
        why: A client needs DNS only when its answer expires, not for every call.
  - id: tenant
    page: the-next-tenant
    explainedIn: look-who-answers
    assumed: The caller assumed that an address always leads to the same service.
    reasoning: true
    kind: multiple
    stem: A dead machine's address now belongs to another service. What keeps orders from ending up there?
    misconceptions: [registries-know-who-is-alive, addresses-belong-to-one-service]
    options:
      - say: the caller checks the name in the certificate
        right: true
        why: The other service cannot show a certificate for this name, so the caller sends no order.
      - say: a health check calls the address every 2 s
        why: The other service is healthy and answers. The check does not ask which service is answering.
        misconception: addresses-belong-to-one-service
      - say: services refuse orders meant for another
        right: true
        why: If each order names its service, the other service can see that the order is not for it.
      - say: the DNS record has a TTL of only 5 s
        why: A short TTL ends the mistake sooner, but does not prevent it.
  - id: rolling-restart
    page: machines-come-and-go
    difficulty: hard
    assumed: The clients assumed that the set of servers stays as it was on connecting.
    optional: true
    reasoning: true
    standalone: true
    kind: single
    stem: 1,200 clients each keep one connection open. If it closes, they reconnect at once, and a balancer picks one of the running servers at random. You restart all four servers, one at a time. An hour later, how many clients has the server that you restarted last?
    options:
      - say: None
        right: true
        why: Its clients moved while it was down, and since then nobody has had a reason to reconnect. Give connections a maximum age.
      - say: About 100
        why: It could gain clients only from a later restart of another server, and there was none.
      - say: About 300
        why: The balancer shares out new connections, and does not move open ones.
        misconception: balancers-even-out-the-load
      - say: About 700
        why: It collected clients from the earlier restarts, but lost them all in its own.
  - id: clean-shutdown
    page: a-list-that-keeps-itself
    explainedIn: none
    difficulty: hard
    assumed: The callers assumed that no server leaves between two fetches of the list.
    reasoning: true
    standalone: true
    kind: single
    stem: Callers fetch the list of servers from a registry every 10 s. Each deployment causes errors like these. What ends them?
    code: |
      0.0 s  api2  told to stop
      0.1 s  api2  leaves the registry
      0.2 s  api2  closes its port
      0.9 s  api2  ends last request, exits
      3.4 s  web   api2: connection refused
      8.7 s  web   api2: connection refused
    options:
      - say: Start the new server first
        why: Callers would still have api2 on their lists, and send it its share.
      - say: Close the port 15 s later
        right: true
        why: Callers use their old list for up to 10 s after api2 has left it. So api2 has to serve them for that long.
      - say: Give open requests 30 s
        why: Those finished in time. The errors come from new connections.
      - say: Check health every second
        why: The registry knew at once. It is the callers' lists that lag.
        misconception: registries-know-who-is-alive
  - id: error-bursts
    page: a-list-that-keeps-itself
    explainedIn: machines-come-and-go
    underMore: true
    assumed: The callers assumed that every machine on their list is still there.
    optional: true
    reasoning: true
    kind: single
    stem: A few times a day, a third of the calls to a service time out for 15 s. Its own logs show no errors. What do you compare those times with first?
    misconceptions: [registries-know-who-is-alive]
    options:
      - say: When its machines joined or left
        right: true
        why: Callers keep using a machine that has gone until their list is updated. A log of membership changes would show a match.
      - say: When its certificate was renewed
        why: A rejected certificate fails at once with an error. It does not time out.
      - say: When its code threw exceptions
        why: Its logs show none. A call to a machine that has gone never reaches the code.
  - id: looked-up-once
    retired: true
    page: ask-for-the-name
    underMore: true
    assumed: The program assumed that the kitchen would keep its address for ever.
    kind: line
    stem: The kitchen moved an hour ago, and DNS knows. This program still calls the old address. Which line is to blame?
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
      - line: 7
        why: The customer can try again, but the program will call the same address.
  - id: between
    retired: true
    page: a-list-that-keeps-itself
    assumed: The callers assumed that every machine on their list is still there.
    optional: true
    kind: order
    stem: A busy machine dies. Its callers find it through a registry. What happens, in which order?
    misconceptions: [registries-know-who-is-alive]
    steps:
      - say: calls to the machine fail
        why: The callers notice first.
      - say: the registry misses its heartbeats
        why: One missing heartbeat can be a lost message, so the registry waits for more.
      - say: the callers get a new list
        why: The registry tells them at once, but only after it has noticed.
      - say: all calls go to other machines
        why: The callers avoid the dead machine only once they have the new list.
  - id: load
    retired: true
    optional: true
    page: a-shorter-memory
    underMore: true
    assumed: The long TTL assumed that the service would hardly ever move.
    kind: estimate
    stem: 600 busy servers call a service, each with its own DNS cache. You lower its TTL from 300 s to 5 s. How many lookups a second does DNS get?
    unit: a second
    answer: 120
    within: 1.5
    misconceptions: [dns-changes-at-once]
    why: Each server asks once in 5 s, so 600 servers ask 120 times a second. Before, it was twice a second.
    low: It is more. Each of the 600 servers asks once in 5 s.
    high: It is fewer. A server asks only once in 5 s, however often it calls the service.
  - id: name-or-address
    retired: true
    page: ask-for-the-name
    explainedIn: to-remember
    assumed: Writing down an address instead assumes that the service never moves.
    optional: true
    kind: single
    stem: '"Never write kitchen.internal into a configuration, because the service can move." What do you say?'
    misconceptions: [registries-know-who-is-alive, dns-changes-at-once]
    options:
      - say: Use the IP address, which needs no lookup.
        why: The address is what changes when the service moves. The name stays.
      - say: Use the name, and look it up again regularly.
        right: true
        why: The name can point to a new address, which the program learns at its next lookup.
      - say: Use the name, and DNS will push changes to you.
        why: DNS pushes nothing. A client uses its cached answer until it asks again.
        misconception: dns-changes-at-once
  - id: idle-machines
    retired: true
    page: machines-come-and-go
    assumed: The pool assumed that no machines would join after it had connected.
    optional: true
    kind: single
    stem: An orchestrator added five machines an hour ago. DNS lists them, with a TTL of 30 s, but your connection pool never uses them. What helps?
    misconceptions: [dns-changes-at-once]
    options:
      - say: Reopening connections
        right: true
        why: Only a new connection looks the name up, so give each one a maximum age.
      - say: Lowering the TTL to 5 s
        why: The TTL ran out long ago. An open connection does not ask DNS at all.
      - say: Checking health more often
        why: The old machines are healthy, so their connections stay open.
  - id: balancer-lag
    retired: true
    page: a-list-that-keeps-itself
    assumed: Between checks, the balancer assumes that its machines are still there.
    kind: single
    stem: A load balancer runs a health check every 10 s, and removes a machine after three failures in a row. For how long does a dead one get requests?
    misconceptions: [registries-know-who-is-alive]
    options:
      - say: Under a second
        why: A dead machine does not announce it. The balancer waits for its checks.
      - say: Up to 10 s
        why: That is only the first failed check of three.
      - say: 20 to 30 s
        right: true
        why: The first check fails within 10 s, and the third 20 s after that.
