about: Three copies that answer alone. Cut a line, let a reply overtake its post, and switch on that effects wait for their causes.
title: Causal memory
nodes:
  alice: { role: client, at: n1 }
  n1..n2: { role: store }
  bob: { role: client, at: n2 }
  n3: { role: store }
  carol: { role: client, at: n3 }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 1500 } }
  store: { protocol: causal, config: { resendMs: 200 } }
network: { latencyMs: { uniform: { min: 20, max: 60 } } }
untilMs: 30000
deadlineMs: 2000
settlingMs: 1000
verdicts: [linearizable, sequential, causal, read-your-writes, monotonic-reads]
# Pressed together, r comes before b, w before a, s before c: what one client asks at the same instant would have no order.
keys:
  w: { do: write(alice post), label: Alice posts }
  b: { do: write(bob reply)@3, label: Bob replies }
  a: { do: read(alice reply)@3, label: Alice reads the reply }
  r: { do: read(bob post), label: Bob reads the post }
  s: { do: read(carol reply), label: Carol reads the reply }
  c: { do: read(carol post)@3, label: Carol reads the post }
  o: { do: write(carol post), label: Carol posts too }
  i: { do: cut(n1|n3), label: cut n1 from n3 }
  p: { do: "cut(n1|n2|n3)", label: cut all three }
  h: { do: heal, label: heal the network }
  k: { do: crash(n1), label: kill n1 }
  K: { do: restart(n1), label: restart n1 }
  x: { do: "link(n1|n2|n3 loss=0.3)", label: lose 30 % of messages, tells: The network loses 30 % of messages }
  X: { do: "link(n1|n2|n3 default)", label: stop losing messages, tells: "Every message arrives again" }
knobs:
  causes:
    key: m
    label: delivery
    values:
      wait: { label: in causal order }
      ignore: { label: on arrival, set: { store.waitForCauses: false } }
