import { expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { netsplit } from './session.ts'

test('the handout names the tarball as npm pack does', async () => {
  const { out } = await netsplit(['teach', 'cap', '--only', 'handout'])
  expect(out).toContain(`npm install -g ./${manifest.name}-${manifest.version}.tgz\n`)
})

test('a handout with an exercise names the languages, shows a call in both, and points to the warm-up', async () => {
  const { out } = await netsplit(['teach', 'cap', '--only', 'handout'])
  expect(out).toMatch(/TypeScript, JavaScript or Python.*timeoutMs: 500.*timeout=0\.5.*netsplit exercise warm-up/s)
})

test.each([
  ['plan', /Beforehand.*warm-up/],
  ['notes', /warm-up before they come.*Demonstrate it with \w \(.*not finished press >/],
  ['handout', /Before the workshop.*Quit the warm-up with q.*press >/],
])('teach fallacies:3c.e11 --only %s says what to do before and after the exercise', async (part, advice) => {
  const { out } = await netsplit(['teach', 'fallacies:3c.e11', '--only', part])
  expect(out.replace(/\s+/g, ' ')).toMatch(advice)
})

test('the notes say what to cut when the room runs late, and name only what the plan has', async () => {
  const adviceFor = async (plan, minutes) => {
    const { out } = await netsplit(['teach', plan, '--minutes', minutes, '--only', 'notes'])
    return / Late (.*?) in any case/.exec(out.replace(/\s+/g, ' '))?.[1]
  }
  expect(await adviceFor('fallacies:1c.3-5cq.7-10cq.e11', '90')).toMatch(
    /minutes to spare.*each goal.*vote once.*exercise.*end: "The network is homogeneous".*then "Transport cost.*closing at 1:25/,
  )
  const short = await adviceFor('fallacies:1cq', '25')
  expect(short).toMatch(/closing at 0:20/)
  expect(short).not.toMatch(/goal|vote|exercise|questions|Drop/)
})
