import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit } from '../cli/session.ts'
import { temporary } from '../e2e/tutor.ts'

const check = (text, ...options) => {
  const file = join(temporary(), 'mine.ts')
  writeFileSync(file, text)
  return netsplit(['exercise', 'pay-once', '--check', file, ...options])
}

/** A right solution with one more statement, in line 3. */
const shopWith = statement => `export default function shop(machine) {
  machine.on('buy', async ({ order, customer, amount }) => { const charge = { customer, amount, key: order }
    ${statement}
    await machine.call('bank', 'charge', charge)
    return { paid: true }
  })
}`

it.each([
  ['const = 1', 2, 'Syntax error'],
  ['const f = () => await order', 2, 'only works inside an async function'],
  ["require('node:fs')", 2, 'cannot import "node:fs"'],
  ['namespace A { }', 2, 'Namespaces'],
  ['order.a.b', 1, 'TypeError'],
  ['void (async () => order.a.b)()', 1, 'TypeError'],
  ['const f = () => f(); f()', 1, 'Maximum call stack'],
  ['fetch()', 1, 'use machine.call'],
  ['process.env', 1, 'no "process"'],
  ["return { paid: machine.call('bank', 'charge', charge) }", 1, 'a promise; is an "await" missing?'],
  ["machine.call('bank', 'charge', charge)", 1, 'nothing handles the rejection'],
  ["const { rows } = machine.call('bank', 'charge', charge); rows.length", 1, 'Is an "await" missing on line 3?'],
  ["await machine.call('bank', 'charges', charge)", 1, 'did you mean "charge"?'],
  ["try { await machine.call('tank', 'charge') } catch {}", 1, 'did you mean "bank"?'],
  ["await machine.call('bank', 'charge', { customer })", 1, '"amount" must be of type number'],
  ["await machine.call('bank', 'charge', charge, 500)", 1, '{ timeoutMs: 500 }'],
  ["machine.disk.set('seen', new Set())", 1, 'a Set, which is not JSON'],
  ["charge.self = charge; machine.send('bank', 'charge', charge)", 1, 'circular'],
  ['while (true) try { for (;;); } catch {}', 1, 'endless loop'],
  ['while (true) try { await machine.cal() } catch {}', 1, 'machine.cal is not a function'],
  ['while (true) try { amounts } catch (error) {}', 1, 'amounts is not defined'],
  ['await machine.call(‘bank’)', 2, 'curly quotes'],
  ['while (true) await null', 1, 'endless loop'],
  ["while (true) machine.send('bank', 'charge', charge)", 1, 'floods the network'],
  ["while (true) machine.call('bank', 'charge', charge)", 1, 'floods the machine'],
  ['while (true) console.log(order)', 1, 'floods the log'],
  ['for (const all = []; ; ) all.push(new Array(1e6).fill(1))', 1, 'memory'],
  ['for (const all = []; ; ) all.push(new Uint8Array(1e7).fill(1))', 1, 'memory'],
  ["for (;;) /(a+)+b/.test('a'.repeat(60))", 1, 'hangs'],
])('%s gets exit code %i and a sentence with its line', async (statement, code, words) => {
  const { exit, out, err } = await check(shopWith(statement))
  const [first] = (out + err).split('\n')
  expect(first).toContain(words)
  expect(first).toContain('mine.ts:3: ')
  expect(exit).toBe(code)
})

it('does not suspect a call that was awaited', async () => {
  const { out } = await check(shopWith("const { rows } = await machine.call('bank', 'charge', charge); rows.length"))
  expect(out).toContain('TypeError')
  expect(out).not.toContain('"await"')
})

it('what the code prints or throws cannot act on the terminal', async () => {
  const { out } = await check(shopWith("console.log('\\x1b[2J hello'); throw new Error('\\x1b]0;title\\x07')"))
  expect(out).toMatch(/shop prints: .*hello \(line 3\)/)
  expect(out.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u)
})

it('names a Markdown fence around pasted code', async () => {
  const pasted = ['```ts', shopWith(''), '```'].join('\n')
  expect(await check(pasted)).toMatchObject({ exit: 2, err: expect.stringContaining('code fence') })
})

it('lets code catch an occasional TypeError', async () => {
  expect((await check(shopWith('try { order.a.b } catch {}'), '--runs', '5')).exit).toBe(0)
})

it('reads a file as Windows saves it', async () => {
  const bytes = Buffer.from(`\ufeff${shopWith('enum Kind { A }').replaceAll('\n', '\r\n')}`, 'utf16le')
  expect((await check(bytes, '--runs', '5')).out).toContain('Passed in 5 runs')
})
