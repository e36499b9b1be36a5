items:
  - id: one-route
    page: at-home
    kind: single
    stem: In one office, pings and small requests work, but large responses never arrive. What do you suspect first?
    misconceptions: [same-protocol-same-behaviour, both-ends-have-the-same-version, ping-proves-the-path]
    options:
      - say: A version mismatch
        why: A mismatch would cause errors, whatever the size of the response.
        misconception: both-ends-have-the-same-version
      - say: A smaller MTU on that path
        right: true
        why: Small packets pass and full ones are lost. The "too big" warning is often dropped, too.
      - say: An overloaded server
        why: Then small requests would suffer as well, and in every office.
        misconception: same-protocol-same-behaviour
      - say: The app, as pings get through
        why: A ping is a small packet. It says nothing about large ones.
        misconception: ping-proves-the-path
  - id: which-line
    page: a-coffee-break
    optional: true
    kind: line
    stem: The first call after a pause fails. The firewall forgets connections after 60 s. Which line is to blame?
    language: py
    misconceptions: [same-protocol-same-behaviour]
    code: |
      pool = ConnectionPool(
        host="api.partner.example",
        connect_timeout=3,
        read_timeout=10,
        keep_idle_for=300,
        min_tls="1.2",
      )

      def push(orders):
        body = json.dumps(orders)
        return pool.post("/orders", body)
    options:
      - line: 3
        why: This is about new connections. The call that fails uses an old one.
      - line: 4
        why: A longer wait does not help, because the firewall drops the packets.
      - line: 5
        right: true
        why: The program keeps a connection for 300 s, and the firewall forgets it after 60.
        misconception: same-protocol-same-behaviour
      - line: 6
        why: If the TLS versions did not match, every call would fail.
      - line: 10
        why: If the body were wrong, it would be wrong without a pause as well.
  - id: estimate-packets
    optional: true
    page: at-home
    kind: estimate
    stem: A server sends 6,000 bytes, up to 1,460 per packet. Full packets are too big for a tunnel. How many are lost on the first try?
    unit: packets
    answer: 4
    within: 1.2
    misconceptions: [ping-proves-the-path]
    why: 6,000 bytes fill four packets. The last 160 bytes travel in a small fifth one, and it passes.
    low: It is more. 6,000 bytes fill four packets, and none of them fits.
    high: It is fewer. 6,000 bytes fill four packets, and the small fifth one gets through.
  - id: rolling
    page: taken-but-not-understood
    optional: true
    kind: single
    stem: Your new app sends a new field. Old servers refuse fields that they do not know. What do you update first?
    misconceptions: [both-ends-have-the-same-version]
    options:
      - say: Either one
        why: During the update old and new run side by side, and the new app also meets old servers.
        misconception: both-ends-have-the-same-version
      - say: The servers
        right: true
        why: Then no old server ever sees the new field.
      - say: The mobile app
        why: The new app would reach old servers, which refuse its requests.
        misconception: both-ends-have-the-same-version
  - id: tolerant-price
    page: taken-but-not-understood
    optional: true
    kind: multiple
    stem: Old servers now ignore fields that they do not know. What is true?
    misconceptions: [both-ends-have-the-same-version]
    options:
      - say: New requests succeed.
        right: true
        why: The new field no longer causes an error.
      - say: Every server does what the new field says.
        why: Old servers drop the field and still answer OK.
        misconception: both-ends-have-the-same-version
      - say: A misspelt field goes unnoticed.
        right: true
        why: A misspelt field is just another unknown field.
      - say: The app gets a warning.
        why: There is no warning, just the usual OK.
  - id: keep-alive-choice
    page: a-coffee-break
    optional: true
    kind: single
    stem: A server keeps idle connections for 6 minutes, and the balancer in front of it for 1. How long should a client keep them?
    misconceptions: [same-protocol-same-behaviour]
    options:
      - say: Up to 300 s
        why: Even if the server allows that, the balancer forgets earlier.
        misconception: same-protocol-same-behaviour
      - say: Up to 50 s
        right: true
        why: The client closes it first, and opens a new one after a pause.
      - say: For ever
        why: After a pause of over 60 s, the next request would use a dead connection.
        misconception: same-protocol-same-behaviour
  - id: legacy-partner
    page: a-name-for-bob
    optional: true
    kind: multiple
    stem: Twelve services speak only JSON. A new partner speaks only XML, and will not change. What lets them work together?
    misconceptions: [same-protocol-same-behaviour]
    options:
      - say: An adapter between them
        right: true
        why: An adapter translates in one place, and neither side has to change.
      - say: Content negotiation
        why: Negotiation picks a format that both support, and here there is none.
      - say: Tolerant readers
        why: Tolerant readers skip unknown fields, but cannot parse another format.
      - say: Declaring the charset
        why: The characters are not the problem. The format is.
  - id: blocked-udp
    page: taken-but-not-understood
    optional: true
    kind: single
    stem: Your app uses HTTP/3, which some office networks block. How do you serve everybody as well as their network allows?
    misconceptions: [same-protocol-same-behaviour]
    options:
      - say: Try it, and fall back to HTTP/2.
        right: true
        why: The app detects what this path can do, and degrades gracefully.
      - say: Use HTTP/1.1 for everybody.
        why: The lowest common denominator works, but holds everybody else back.
      - say: Use it wherever a ping succeeds.
        why: A ping says nothing about other kinds of packets.
  - id: can-it-wrap
    page: taken-but-not-understood
    optional: true
    kind: single
    stem: Each shop runs its own version of your server, and only some can wrap gifts. Customers should see that option exactly where it works. What do you do?
    misconceptions: [both-ends-have-the-same-version]
    options:
      - say: Let old servers skip the field.
        why: An old server would accept the order and silently skip the wrapping.
      - say: Keep to what all versions share.
        why: Then no shop would offer wrapping, not even those that can do it.
      - say: Let the app ask each server.
        right: true
        why: The app learns what each server supports, and hides the option where it is missing. That is capability detection.
  - id: assumed-encoding
    page: m-ller
    kind: line
    stem: A new client declares UTF-8, and its names are stored as "MÃ¼ller". Which line garbles them?
    language: python
    misconceptions: [same-protocol-same-behaviour]
    code: |
      def save_name(request):
        raw = request.read_body()
        text = raw.decode("latin-1")
        name = text.strip()
        db.insert("names", name)
        return "OK".encode("utf-8")
    options:
      - line: 2
        why: These are exactly the bytes that the client sent. They are not letters yet.
      - line: 3
        right: true
        why: It ignores what the client declared, and reads the two bytes of ü as two letters.
        misconception: same-protocol-same-behaviour
      - line: 5
        why: The database stores the letters that it gets, and they are already wrong.
      - line: 6
        why: This encodes only the reply, after the name has been stored.
  - id: no-error
    page: m-ller
    kind: single
    stem: A partner reads your UTF-8 export as Latin-1. For a year, nobody notices. Why did their program raise no error?
    misconceptions: [same-protocol-same-behaviour]
    options:
      - say: The network converts the text on the way
        why: The network carries bytes, and does not know which letters they stand for.
        misconception: same-protocol-same-behaviour
      - say: To it, every byte is a letter
        right: true
        why: Both readings are valid, so only a person can see that the letters are wrong.
      - say: It skips the bytes that it does not know
        why: It knows them all, and shows two letters where you wrote one.
