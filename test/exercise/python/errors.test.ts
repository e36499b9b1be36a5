import { expect, it } from 'vitest'
import { skipWithout } from '../../support/platform.ts'
import { record, runnerOf } from './record.ts'

it.each([
  ['{}["order"]', 5, "The code raises KeyError: 'order'."],
  ['{}.order', 5, 'To read a field, write ["order"].'],
  ['m.call("n2", "ping")', 5, 'call(...) is never awaited'],
  ['if not asyncio.sleep(1): pass', 5, 'sleep(...) is never awaited'],
  ['row = m.call("n2", "ping")\nrow["price"]', 6, 'Is an "await" missing?'],
  ['m.disk.set("a", [m.call("n2", "ping")])', 5, 'is an "await" missing?'],
  ['asyncio.get_event_loop().call_later(1, main, m)', 5, 'pass lambda: asyncio.create_task(main())'],
  ['async def task(): typo\nasyncio.create_task(task())', 5, "name 'typo' is not defined"],
  ['while True:\n  try:\n    for _ in range(9): pass\n  except: pass', 5, 'looks like an endless loop'],
  ['def again(): again()\nagain()', 5, 'RecursionError'],
  ['time.sleep(1)', 5, 'write "await asyncio.sleep(seconds)"'],
  ['await asyncio.to_thread(print)', 5, 'has no threads'],
  ['exit()', 5, 'SystemExit'],
  ['m.send("n2", "ping", 2**60)', 5, 'an integer beyond 2**53'],
  ['m.send("n2", "ping", {1: 2})', 5, 'the key 1, but the keys of JSON are strings'],
  ['m.send("n2", "ping", {1, 2})', 5, 'type set, which is not JSON'],
  ['m.send("n4", "ping")', 5, 'There is no machine "n4"'],
  ['m.send("n2", "ping")', 5, 'add @machine.on("ping").'],
  ['m.on("hi")(lambda body: 0)\nm.send("n1", "hi")', 5, 'write "def handler(body, sender):"'],
])('%j fails on line %i with: %s', async (code, line, text) => {
  expect((await record(code)).codeError).toEqual({ file: 'mine.py', line, text: expect.stringContaining(text) })
})

it.each([
  ['m.disk.sync()', 'Nothing waits for this sync'],
  ['try: typo\nexcept Exception: pass', 'The code swallows NameError'],
  ['[m.call(to, "ping") for to in m.peers]', 'call(...) never runs; is an "await" missing?'],
  ['m.call("n2", "ping", timeout=500).close()', 'did you mean timeout=0.5?'],
])('%j is pointed out only if the run fails', async (code, text) => {
  expect(await record(code)).toMatchObject({ rule: null, swallowedError: null })
  expect((await record(`${code}\n1 / 0`)).swallowedError).toMatchObject({
    line: 5,
    text: expect.stringContaining(text),
  })
})

it.each([
  ['\ndef main(m)\n  pass', "mine.py:2: Syntax error: expected ':'."],
  ['def main(m):\n  await m', "mine.py:2: Syntax error: 'await' outside async function."],
  ['print(“hi”)', 'mine.py:1: Syntax error: this line has curly quotes'],
  ['```python\npass\n```', 'mine.py:1: A Markdown code fence is not code'],
  ['export default m => {}', 'This looks like TypeScript; end its name with .ts.'],
  ['import requests', 'mine.py:1: A simulated machine cannot import "requests"; keep the code in one file'],
  ['from threading import Lock', "use asyncio's tasks, locks and queues"],
])('%j cannot be judged: %s', (text, message) => {
  skipWithout('Python')
  expect(() => runnerOf(text)).toThrow(message)
})
