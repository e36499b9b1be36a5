items:
  - id: which-line
    page: cheap-and-slow
    kind: line
    stem: 2,000 requests a second ask for the same ten profiles, and all cores are busy. Which line keeps them busy?
    language: ts
    misconceptions: [packing-data-is-free]
    code: |
      function getProfile(req, res) {
        const json = cache.get(req.params.id)
        res.set('Content-Encoding', 'gzip')
        const body = gzipSync(json)
        res.end(body)
      }
    options:
      - line: 2
        why: Looking up ready-made JSON in memory takes next to no time.
        misconception: packing-data-is-free
      - line: 3
        why: This header only says that the response is compressed.
      - line: 4
        right: true
        why: Every response is compressed again, although there are only ten different ones. Cache the compressed bytes instead.
      - line: 5
        why: Handing finished bytes to the network costs far less CPU time than compressing them.
        misconception: packing-data-is-free
  - id: what-it-costs
    page: or-make-it-smaller
    optional: true
    kind: single
    stem: An API sends uncompressed JSON to another AWS zone, over an idle link. Its responses grow from 1 kB to 351 kB. What rises?
    misconceptions: [packing-data-is-free, traffic-inside-the-cloud-is-free]
    options:
      - say: the bill, but not the CPU load
        why: Both sides also spend CPU time on serialising and parsing 351 kB.
        misconception: packing-data-is-free
      - say: the bill and the CPU load
        right: true
        why: You pay for the extra bytes, and both sides spend CPU time on them.
      - say: neither, inside the same cloud
        why: Between two zones both sides are billed, and the work is the same everywhere.
        misconception: traffic-inside-the-cloud-is-free
  - id: zone-bill
    page: next-door
    optional: true
    kind: estimate
    stem: Two services in different zones exchange 50 TB a month. A GB costs a cent on each side. What is the bill?
    unit: dollars
    answer: 1000
    within: 1.2
    misconceptions: [traffic-inside-the-cloud-is-free]
    why: 50 TB is 50,000 GB. Each costs a cent where it leaves and a cent where it arrives.
    low: It is more. 50 TB is 50,000 GB, and each is billed twice.
    high: It is less. 50 TB is 50,000 GB, at two cents each.
  - id: cheaper-and-fresh
    page: the-same-profile-again
    kind: multiple
    stem: An app shows profiles that people edit. What makes the bill smaller and never shows a stale profile?
    misconceptions: [packing-data-is-free]
    options:
      - say: projection
        right: true
        why: Projection leaves out unused fields.
      - say: compression
        right: true
        why: Compression sends the same data in fewer bytes.
      - say: a cache with a 60 s TTL
        why: A profile can change before its TTL runs out.
      - say: checking the ETag on every view
        right: true
        why: The app always asks, and a profile is sent only if it has changed.
      - say: deltas
        right: true
        why: A delta holds only the changes, and the app still asks every time.
  - id: not-modified
    page: do-not-send-it-twice
    kind: single
    stem: A browser asks for a cached picture with its ETag. The picture has not changed. What does the server send?
    misconceptions: [only-the-content-is-sent]
    options:
      - say: the picture, compressed
        why: The cached picture is current, so the picture is not sent again.
      - say: only the headers
        right: true
        why: The server answers "304 Not Modified", with headers but no body.
      - say: nothing, as it is cached
        why: The browser has asked whether its copy is current, so the server has to answer.
        misconception: only-the-content-is-sent
  - id: fresh-and-small
    page: the-same-profile-again
    optional: true
    kind: single
    stem: A screen loads a report of 2 MB every second. It changes about twice an hour, and traders act on it within seconds. How do you cut the traffic most?
    misconceptions: [packing-data-is-free]
    options:
      - say: a TTL of half an hour
        why: With that TTL, traders could act on a report that is half an hour old.
      - say: polling it with an ETag
        right: true
        why: Each poll is tiny, and the report is sent only twice an hour.
      - say: compressing it
        why: The same report would be compressed and sent 3,600 times an hour.
        misconception: packing-data-is-free
  - id: debug-logs
    page: next-door
    optional: true
    kind: single
    stem: Each response of your API is 1 kB, at 9 cents a GB. It also logs 20 kB per request to another zone, at 2 cents a GB. What saves most?
    misconceptions: [traffic-inside-the-cloud-is-free]
    options:
      - say: Halving the logs
        right: true
        why: Per million requests, the logs cost 40 cents and the responses 9. So this saves 20.
      - say: Shrinking responses to a tenth
        why: Per million requests, the responses cost only 9 cents, so this saves 8. Halving the logs saves 20.
      - say: A quarter fewer requests
        why: A million requests cost 49 cents, so this saves 12. Halving the logs saves 20.
  - id: own-racks
    page: next-door
    optional: true
    kind: single
    stem: In your own data centre nobody bills you per GB. The links between racks are 70 % full, and a release will double the traffic. What does it cost?
    misconceptions: [traffic-inside-the-cloud-is-free]
    options:
      - say: More links and more switches
        right: true
        why: The links cannot carry 140 %. With your own infrastructure you pay for capacity in advance, instead of for each byte.
      - say: Nothing, it is all paid for
        why: That holds while the traffic fits. Here it exceeds the capacity that you have bought.
      - say: Twice the latency
        why: Above 100 % the queues fill up and packets are dropped, so the traffic does not merely get slower.
