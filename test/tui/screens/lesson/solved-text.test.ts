import { describe, expect, it } from 'vitest'
import { openToy, TOY_LAB } from './toy-lesson.ts'

const page = (settings = '') => `## Move closer
goal: quick
keys: f o
start: w@0
${settings}show: panel=waits

The server is far away.

### Once solved

That delay is called **latency**.
`

describe('the text for a solved page', () => {
  it("stays hidden until a setting wins, and then follows the goal's reason in place of the page's text", () => {
    const trial = openToy(page()).play()
    expect(trial.words).toContain('The server is far away.')
    expect(trial.press('right').play().words).not.toContain('latency')
    expect(trial.press('right').play().words).toMatch(/A short way is quick\. That delay is called latency\./)
    expect(trial.words).not.toContain('The server is far away.')
    expect(trial.words.match(/A short way is quick/g)).toHaveLength(1)
  })

  it('gives way again to a setting that loses', () => {
    const { words } = openToy(page()).play().press('right').play().press('right').play().press('left').play()
    expect(words).toContain('The server is far away.')
    expect(words).not.toContain('latency')
  })

  it('is refused on a page without a goal', () => {
    expect(() => openToy('## Plain\n\nFirst.\n\n### Once solved\n\nSecond.\n')).toThrow(
      /:\d+: .*belongs on a page with "goal:"/,
    )
  })
})

describe('switches that are lined up', () => {
  const lab = TOY_LAB.replace('near: {', 'near: { about: The server stands next door.,')
  const open = () => openToy(page('switches: lined-up\n'), undefined, lab).play()

  it('explain the chosen value, and show no result', () => {
    const trial = open().press('right right').play()
    expect(trial.words).toContain('The server stands next door. Play the run to try it.')
    expect(trial.rows.at(-1)).toMatch(/(enter|space) play/)
    expect(trial.lesson.tries).toEqual([])
    expect(trial.events).not.toContainEqual(expect.objectContaining({ kind: 'goal-reached' }))
  })

  it('are tried by space', () => {
    const trial = open().press('space').play()
    expect(trial.words).toContain('Try another setting.')
    trial.press('right right space').play()
    expect(trial.lesson.tries).toHaveLength(2)
    expect(trial.events).toContainEqual(expect.objectContaining({ kind: 'goal-reached' }))
  })
})
