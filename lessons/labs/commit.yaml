about: A booking needs a flight and a hotel, or neither. Kill the agency between asking and telling.
title: Two-phase commit
nodes:
  alice: { role: traveller, at: agency }
  agency: { role: agency }
  flight: { role: partner }
  hotel: { role: partner }
  bob: { role: guest, at: hotel }
roles:
  traveller: { protocol: client, kind: client, config: { stick: true, timeoutMs: 3000 } }
  guest: { protocol: client, kind: client, config: { stick: true, timeoutMs: 3000 } }
  agency: { protocol: commit-coordinator, config: { participants: [flight, hotel] } }
  partner: { protocol: commit-participant }
network: { latencyMs: { uniform: { min: 20, max: 40 } } }
values: letters
untilMs: 12000
deadlineMs: 3000
settlingMs: 1500
keys:
  w: { do: write(alice trip), label: Alice books }
  r: { do: read(bob trip), label: Bob looks it up }
  k: { do: crash(agency), label: kill the agency, tells: The agency crashes }
  K: { do: restart(agency), label: restart it, tells: The agency is back }
  x:
    {
      do: "crash(agency)@when(sent acknowledge from hotel)",
      label: kill it after the vote,
      tells: The agency will crash once the hotel has promised,
    }
  p: { do: "cut(agency|hotel)", label: cut off the hotel }
  h: { do: heal, label: heal the network }
knobs:
  hotel:
    key: o
    label: the hotel
    values:
      free: { label: has a room }
      full: { label: is full, set: { hotel.refuses: true } }
cards:
  agency: ["{decided}"]
  partner: ["{trip}"]
words: { no trip: "-" }
map:
  - "alice  agency  flight"
  - "bob    hotel         "
