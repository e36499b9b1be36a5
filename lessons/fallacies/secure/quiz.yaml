items:
  - id: which-line
    page: now-it-is-encrypted
    kind: line
    stem: Which line lets somebody on the wire read every payment?
    language: typescript
    misconceptions: [inside-means-trusted, encrypted-means-safe, signed-means-new]
    code: |
      function pay(key: Key, p: Payment) {
        const tls = {
          minVersion: 'TLSv1.2',
          onCertificate: () => true,
        }
        p.nonce = randomUUID()
        p.sentAt = Date.now()
        const body = JSON.stringify(p)
        const signature = sign(key, body)
        return post(tls, body, signature)
      }
    options:
      - line: 3
        why: Version 1.2 is still safe. Versions 1.0 and 1.1 are not.
      - line: 4
        right: true
        why: The program accepts every certificate, so it encrypts for whoever answers. Go calls this InsecureSkipVerify, and Python verify=False.
        misconception: inside-means-trusted
      - line: 6
        why: The nonce lets the bank recognise a replay.
        misconception: signed-means-new
      - line: 8
        why: The payment is not encrypted here, but the connection encrypts it. What matters is who is at the other end.
        misconception: encrypted-means-safe
  - id: padlock
    page: now-it-is-encrypted
    optional: true
    kind: single
    stem: A sensor uses TLS 1.3 and accepts every certificate. What can an attacker on the wire do with its messages?
    misconceptions: [encrypted-means-safe]
    options:
      - say: see only how long they are
        why: The sensor accepts the attacker's key, so the attacker can decrypt what it sends.
        misconception: encrypted-means-safe
      - say: read, but not change them
        why: The attacker has a connection to each side, and can change what passes between them.
        misconception: encrypted-means-safe
      - say: read and change them
        right: true
        why: The sensor encrypts for whoever answers, here for the attacker.
      - say: learn nothing about them
        why: TLS 1.3 is safe if somebody checks whose key is at the other end.
        misconception: encrypted-means-safe
  - id: on-the-wire
    page: check-who-answers
    optional: true
    kind: multiple
    stem: Alice uses TLS and checks the bank's certificate. The bank checks nobody. What can an attacker on the wire do?
    misconceptions: [encrypted-means-safe]
    options:
      - say: see how much she sends
        right: true
        why: Encryption hides what a message says, but not its address or its length.
      - say: pay in her name
        right: true
        why: Anybody can connect to the bank and claim to be Alice.
      - say: alter her payment
        why: TLS detects an altered message and rejects it.
        misconception: encrypted-means-safe
      - say: pose as the bank
        why: Posing as the bank takes its private key, or a wrongly issued certificate.
        misconception: encrypted-means-safe
      - say: block her payments
        right: true
        why: An attacker can drop messages without reading them.
  - id: recorded
    optional: true
    page: stop-the-copies
    kind: single
    stem: Signed orders pass through a queue. Somebody copies one, and it is carried out twice. What was missing?
    misconceptions: [inside-means-trusted, encrypted-means-safe, signed-means-new]
    options:
      - say: end-to-end encryption
        why: An attacker can replay an order without reading it.
        misconception: encrypted-means-safe
      - say: a nonce and a timestamp
        right: true
        why: With both, a replay is either known already or too old.
      - say: a firewall around the queue
        why: A firewall keeps outsiders out, but an insider can still copy orders.
        misconception: inside-means-trusted
      - say: nothing that code could check
        why: The signature is just as valid on a replay, but code can reject a nonce that it has seen before.
        misconception: signed-means-new
  - id: replay-window
    page: stop-the-copies
    optional: true
    kind: estimate
    stem: A bank refuses known nonces, and payments over 300 s old. 20 arrive each second, and all clocks agree. How many nonces must it keep?
    unit: nonces
    answer: 6000
    within: 1.5
    misconceptions: [signed-means-new]
    why: 20 a second for 300 s are 6,000. Older payments are refused for their timestamp alone.
    low: Each of the 20 payments a second could come back for 300 s.
    high: A payment older than 300 s is refused for its timestamp, so its nonce can be forgotten.
  - id: bolts
    page: to-remember
    optional: true
    kind: order
    stem: Alice signs a payment and then encrypts it. Copies may arrive together. Put the bank's steps in the only safe order.
    misconceptions: [signed-means-new]
    steps:
      - say: decrypt it
        why: The signature and the nonce are inside the encryption.
      - say: check the signature
        why: A forgery must be refused before it can use up one of Alice's nonces.
      - say: mark the nonce as used
        why: If the bank paid first, two copies that arrive together would both be paid. Only one can be the first to mark the nonce.
      - say: pay
        why: If the bank paid before marking the nonce, two copies could both be paid.
  - id: negative-amount
    page: genuine-but-wrong
    kind: multiple
    stem: A customer edits her own app and transfers -$400 to a stranger, which makes her richer. What would have stopped it?
    misconceptions: [encrypted-means-safe]
    options:
      - say: input validation at the bank
        right: true
        why: The request is genuine and new. Only a check of the amount shows that it is wrong.
      - say: input validation in the app
        why: She controls the app, so she can remove the check.
      - say: signing the transfers
        why: She has her own key, so she can sign any amount.
      - say: a nonce in the transfer
        why: A nonce stops replays, but she sends it only once.
  - id: hijacked-lookup
    page: check-who-answers
    kind: single
    stem: A router hijacks your app's DNS lookup and poses as the bank. The app uses TLS and checks certificates. What happens?
    misconceptions: [encrypted-means-safe]
    options:
      - say: The router reads the payment
        why: The app sends nothing until the certificate has passed the check.
      - say: The app hangs up
        right: true
        why: The router cannot prove that it holds a key certified for the bank's name.
      - say: TLS finds the real bank
        why: TLS checks who answers, but cannot correct an address.
