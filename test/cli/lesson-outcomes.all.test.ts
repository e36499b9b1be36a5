import { join } from 'node:path'
import { expect, it } from 'vitest'
import { tinyLesson } from '../course/tiny-lesson.ts'
import { labWith, READ_GOAL } from '../engine/player/toy-game.ts'
import { folderWith } from './folder-with.ts'
import { netsplit } from './session.ts'

const check = (args, keys = 'w r k', goal = READ_GOAL) => {
  const folder = folderWith({
    'course.yaml': 'tracks: [{ id: trial, title: Trial, lessons: [tiny] }]',
    'trial/tiny/lesson.md': tinyLesson.lesson.replace(
      /^## .*/ms,
      `## Read it\ngoal: goal\nkeys: ${keys}\nmoves: at-once\n\nTry.\n`,
    ),
    'trial/tiny/lab.yaml': labWith(goal),
  })
  return netsplit(['lesson', 'check', folder, ...args])
}

const hotelAfter = keys =>
  netsplit([...'lesson check lessons/cap/cp-or-ap --outcomes --page how-much-can-it-take --keys'.split(' '), keys])

it('--outcomes prints each group with its keys and its screen, and only warns', async () => {
  const { exit, out, err } = await check(['--outcomes'])
  expect(out).toMatch(
    /up to 3 steps was tried.*won, \d+ positions: w r\n.*That is why\..*Played 1 page, with 1 warning/s,
  )
  expect(err).toMatch(/lesson\.md:\d+: warning: the page read-it has a likely dead end without a "lost" rule: "k"/)
  expect(exit).toBe(0)
})

it("--outcomes lists the fixed sentences that name a switch's value", async () => {
  const { out } = await netsplit(
    'lesson check lessons/failures/proof-of-work --outcomes --page safer-never-final'.split(' '),
  )
  expect(out).toMatch(/name a switch's value.*\n {2}"With 30 % of the power[^"]*" \(her power\)\n\n/)
})

it('--keys prints only the screen after those keys', async () => {
  const { out } = await check(['--outcomes', '--page', '1', '--keys', 'w t t t'])
  expect(out).toContain('Tip: Press r.')
  expect(out).not.toContain('positions')
})

it('--keys takes a move by its letter on the screen or in scripts', async () => {
  const [shown, scripted] = [await hotelAfter('p k 2 a'), await hotelAfter('p j a')]
  expect(shown.out).toMatch(/^p k 2 a$.*✓/ms)
  expect(scripted.out).toBe(shown.out)
})

it("--keys makes a page's own fault with its letter alone, or as a learner does", async () => {
  const screenAfter = async keys => (await hotelAfter(keys)).out.replace(keys, '')
  const screen = await screenAfter('p k 2 a')
  expect(screen).toContain('✓')
  expect(screen).toBe(await screenAfter('p enter k 2 a'))
})

it.each([['server', 'd w', 'd enter w', '✓ Done']])(
  "--keys in the sandbox %s reads a script's %s as %s",
  async (name, released, shown, text) => {
    const screenAfter = async keys => {
      const { out } = await netsplit(['lesson', 'check', `lessons/labs/${name}.yaml`, '--outcomes', '--keys', keys])
      return out.replace(/^[a-z][a-z0 ]*$/gm, '')
    }
    const screen = await screenAfter(released)
    expect(screen).toMatch(text)
    expect(screen).toBe(await screenAfter(shown))
  },
)

it('--outcomes plays the experiments of a sandbox, named by its course, its folder or its file', async () => {
  const folder = folderWith({
    'course.yaml': 'tracks: [{ id: trial, title: Trial, lessons: [tiny] }]',
    'trial/tiny/lesson.md': tinyLesson.lesson.replace(/^## .*/ms, '## Read it\ngoal: goal\nkeys: w r\n\nTry.\n'),
    'trial/tiny/lab.yaml': labWith(READ_GOAL),
    'labs/toy.yaml': `about: A toy.\n${labWith(READ_GOAL)}`,
  })
  for (const path of ['.', 'labs', 'labs/toy.yaml']) {
    const { out } = await netsplit(['lesson', 'check', join(folder, path), '--outcomes', '--page=goal', '--limit=100'])
    expect(out).toMatch(/sandbox toy, task goal.*won, .*That is why\..*Played 1 task/s)
  }
})

it.each([
  ['--outcomes --page nowhere', 'there is no page "nowhere"'],
  ['--outcomes --keys z', 'does not offer'],
  ['--outcomes --limit 0', '--limit takes a whole number'],
  ['--page 1', '--page has no effect here'],
])('%s is refused with the reason', async (args, reason) => {
  expect(await check(args.split(' '))).toMatchObject({ exit: 2, err: expect.stringContaining(reason) })
})

it('lesson check warns about a solution that needs a key that the page lacks', async () => {
  const { exit, err } = await check([], 'w')
  expect(err).toContain('warning: the solution of the goal goal does not win on the screen; give the page the "keys:"')
  expect(exit).toBe(0)
})

it('a solution that waits for the end of the run wins on the screen', async () => {
  expect(await check([], 'w r', 'when: ended and alice ok, solution: w@0')).toMatchObject({ exit: 0, err: '' })
})
