import { expect, test } from 'vitest'
import { netsplit } from './session.ts'

const RETIRED = 'start/how-to-use-the-lab'

test.each([
  ['learn', { lesson: 'start/one-click' }],
  ['quiz', { topic: 'start/one-click' }],
  ['lab', { opened: { lab: { id: RETIRED } } }],
])('%s takes the retired lesson id of the first release', async (command, start) => {
  expect(await netsplit([command, RETIRED], { terminal: true })).toMatchObject({ exit: 0, opened: [start] })
})

test('run plays the lab of the first release by that id', async () => {
  const { out } = await netsplit(['run', RETIRED, '--do', 'w@0', '--format', 'json'])
  expect(JSON.parse(out)).toMatchObject({ lab: RETIRED, history: [{ outcome: 'ok' }] })
})

test('--page takes the id of a page, and lists the ids for a wrong one', async () => {
  const learn = (page: string) => netsplit(['learn', 'start/one-click', '--page', page], { terminal: true })
  expect((await learn('lose-the-request')).opened).toMatchObject([{ page: 2 }])
  expect(await learn('nowhere')).toMatchObject({ exit: 2, err: expect.stringContaining('lose-the-request') })
})
