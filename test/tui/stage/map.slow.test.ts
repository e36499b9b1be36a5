import { describe, expect, test } from 'vitest'
import { allLessons } from '#/course/content/catalogue/course.ts'
import type { LabDefinition } from '#/engine/lab/definition/lab-schema.ts'
import { parseKnobsAndScript } from '#/engine/lab/language/script-text.ts'
import { resolveLab } from '#/engine/lab/resolve/resolve-lab.ts'
import { createStageRun, stageRunWithSession } from '#/engine/player/stage-run.ts'
import { drawMap, drawMapWithPositions } from '#/tui/stage/map/map.ts'
import { buildMapViewOfRun } from '#/tui/stage/map/map-of-run.ts'
import { clusterMapPanel } from '#/tui/stage/map/map-panel.ts'
import type { MapView } from '#/tui/stage/map/map-view.ts'
import { plainText } from '#/tui/terminal/line.ts'
import { createTheme, tonesOfStyle } from '#/tui/terminal/theme.ts'
import { registry } from '../../engine/lab/mini-labs.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { sampled } from '../../support/course-sample.ts'
import { mapFaults } from './map-faults.ts'

const theme = createTheme({ colour: true, unicode: true })
const SIZE = { width: 46, height: 11 }

const mesh = (count: number, changes: Partial<LabDefinition> = {}): LabDefinition => ({
  id: 'test/mesh',
  title: 'A mesh',
  nodes: { [`n1..n${count}`]: { role: 'store' } },
  roles: { store: { protocol: 'raft' } },
  network: { latencyMs: 5 },
  untilMs: 6000,
  ...changes,
})

const viewOf = (definition: LabDefinition, setup = '', ms = 20, lit: readonly string[] = []): MapView => {
  const lab = resolveLab(definition, registry)
  const running = createStageRun(lab, parseKnobsAndScript(setup, lab.names))
  return buildMapViewOfRun(stageRunWithSession(running, running.session.advanceTo(ms * 1000)), undefined, [], lit)
}

const textOf = (view: MapView, width = SIZE.width, look = theme): string =>
  drawMap(view, width, SIZE.height, look)
    .map(line => plainText(line).trimEnd())
    .join('\n')

const tonesAt = (view: MapView, text: string) =>
  tonesOfStyle(
    drawMap(view, SIZE.width, SIZE.height, theme)
      .flat()
      .find(span => span.text.includes(text))?.style ?? [],
  )

const LABS = [
  ...allLessons(bundledCourse.index)
    .map(({ id }) => bundledCourse.lesson(id))
    .flatMap(({ lab, puzzle }) => (puzzle ? [lab, puzzle] : [lab])),
  ...bundledCourse.sandboxLabs.map(({ lab }) => lab),
]

test.each(sampled.labs(LABS))('the map of $id has no layout faults, and keeps its height', definition => {
  const lab = resolveLab(definition, registry)
  const start = createStageRun(lab, lab.goals[0]?.solution ?? lab.puzzle?.scenarios[0]?.run)
  const view = buildMapViewOfRun(stageRunWithSession(start, start.session.advanceTo(lab.untilUs, { events: 60 })))
  for (const [width, maxRows] of [
    [46, 11],
    [74, 21],
  ] as const) {
    const room = clusterMapPanel(view, maxRows).heightRange(width)
    expect(room).toEqual(clusterMapPanel(buildMapViewOfRun(start), maxRows).heightRange(width))
    expect(mapFaults(view, { width, height: room.max })).toEqual([])
  }
})

describe.each([3, 5, 7])('a mesh of %i', count => {
  test.each(['', 'cut(n1)@1', 'cut(n2)@1', 'cut(n1|n2)@1', 'cut(n1>n3)@1'])(
    'has no layout faults after "%s"',
    setup => {
      const view = viewOf(mesh(count), setup)
      expect(mapFaults(view, SIZE), textOf(view)).toEqual([])
      expect(/[╳║═]/.test(textOf(view))).toBe(setup !== '')
      expect(textOf(view, 46, createTheme({ colour: false, unicode: false }))).toMatch(/^[ ->@-~\n]*$/)
    },
  )

  test('is routed once, and does not stretch', () => {
    const routesAt = (ms: number) => drawMapWithPositions(viewOf(mesh(count), '', ms), SIZE, theme).placedLinks
    expect(routesAt(20)).toBe(routesAt(1000))
    expect(textOf(viewOf(mesh(count)), 154)).toBe(textOf(viewOf(mesh(count)), 100))
  })
})

test('every link of a mesh shows the letter that selects it', () => {
  const view = viewOf(mesh(5))
  const selectableLinks = view.uncutLinks.map(({ from, to }, index) => ({
    from,
    to,
    selected: false,
    letter: 'abcdefghij'.charAt(index),
  }))
  const panel = clusterMapPanel({ ...view, selectableLinks }, 11)
  const drawn = panel.draw(46, panel.heightRange(46).min, theme).map(plainText).join('\n')
  expect(drawn.match(/[a-j] n\d–n\d/g)).toHaveLength(10)
})

test.each([2, 5])('among %i machines, the selected link keeps its colour while letters are offered', count => {
  const view = viewOf(mesh(count))
  const accentedText = (selectedIndex: number): string => {
    const selectableLinks = view.uncutLinks.map(({ from, to }, index) => ({
      from,
      to,
      selected: index === selectedIndex,
      letter: 'abcdefghij'.charAt(index),
    }))
    const spans = clusterMapPanel({ ...view, selectableLinks }, 11)
      .draw(46, 15, theme)
      .flat()
    return plainText(spans.filter(({ style = 'plain' }) => tonesOfStyle(style).includes('accent')))
  }
  expect(accentedText(-1)).not.toMatch(/[─│]/)
  expect(accentedText(0)).toMatch(/[─│]/)
})

test('a large mesh with many single cuts keeps its bus, because a line for each link would be a tangle', () => {
  const [whole, cut] = ['', 'cut(n1,n2|n4,n5)@1'].map(setup =>
    drawMapWithPositions(viewOf(mesh(7), setup), { width: 74, height: 13 }, theme),
  )
  expect(cut.placedLinks.get('n3 n6').path).toEqual(whole.placedLinks.get('n3 n6').path)
  expect(cut.canvas.lines().map(plainText).join('\n')).toMatch(/n1 ╳ n4, n5/)
})

test('a mesh with many single cuts lists them', () => {
  expect(textOf(viewOf(mesh(5), 'cut(n1,n2|n4,n5)@1'))).toMatch(/n1 ╳ n4, n5/)
})

test.each([
  ['n1', 'n2', '─▶─'],
  ['n2', 'n1', '─◀─'],
])('a message from %s to %s points its way', (from, to, drawn) => {
  const message = {
    id: 'm',
    from,
    to,
    progress: 0.5,
    label: 'on Sunday',
    state: 'in-flight',
    selected: false,
    letter: null,
  } as const
  const idle = viewOf(mesh(2, { colours: { Sunday: 'cyan', Sun: 'blue' } }))
  const view = { ...idle, messages: [message] }
  expect(textOf(view)).toContain(drawn)
  expect(tonesAt(view, 'Sunday')).toContain('cyan')
  expect([tonesAt(idle, '├─'), tonesAt(view, drawn)]).toEqual([['dim'], ['strong']])
})

test('a mentioned machine is highlighted, and an uninvolved one is dimmed', () => {
  const view = viewOf(mesh(2), '', 20, ['n1'])
  expect([tonesAt(view, 'n1'), tonesAt(view, 'n2')]).toEqual([['highlight'], ['dim']])
  expect(tonesAt(viewOf(mesh(2), '', 1000, ['n1']), 'n2')).toEqual(['title'])
})

test('a delay that varies is not shown as one number', () => {
  expect(textOf(viewOf(mesh(2, { network: { latencyMs: { uniform: { min: 2, max: 250 } } } })))).toContain('2–250 ms')
})

test('routes follow a switch', () => {
  const { lab } = bundledCourse.lesson('challenges/releasing-safely')
  const backendsAt = (ms: number) =>
    viewOf(lab, 'deployed=standby live=green set(live=blue)@1000', ms)
      .uncutLinks.filter(({ from }) => from === 'lb')
      .map(({ to }) => to)
  expect([backendsAt(900), backendsAt(2500)]).toEqual([
    ['n3', 'n4'],
    ['n1', 'n2'],
  ])
})

describe('zones', () => {
  const zoned = mesh(2, {
    zones: { East: ['n1'], West: ['n2'] },
    knobs: { move: { values: { no: {}, yes: { zones: { East: ['n1..n2'] } } } } },
  })

  test('have labelled frames that follow a switch', () => {
    expect(textOf(viewOf(zoned))).toMatch(/┌ East ╌+┐ +┌ West ╌+┐/)
    expect(textOf(viewOf(zoned, 'move=yes'))).toMatch(/^┌ East ╌{38}┐$/m)
  })

  test('are labelled on their cards if a frame would enclose a machine outside the zone', () => {
    expect(textOf(viewOf(mesh(3, { map: ['n1 n2 n3'], zones: { East: ['n1', 'n3'] } })))).toMatch(/╰East.*╰─.*╰East/)
    const longName = mesh(3, { map: ['n1 n2 n3'], zones: { 'behind the firewall': ['n1', 'n3'] } })
    expect(textOf(viewOf(longName))).toMatch(/╰behind[ a-z]*…/)
  })

  test('leave run codes alone', () => {
    const plain = mesh(2, { knobs: { move: { values: { no: {}, yes: {} } } } })
    expect(resolveLab(zoned, registry).hash()).toBe(resolveLab(plain, registry).hash())
  })

  test('cannot share a machine', () => {
    expect(() => viewOf(mesh(2, { zones: { East: ['n1'], West: ['n1'] } }))).toThrow('n1 is already in the zone "East"')
  })
})

test.each([
  ['fallacies/homogeneous', ['alice tunnel', 'firewall tunnel'], 'alice firewall'],
  ['fallacies/secure', [], 'alice bank'],
])('the map of %s links only the nodes that would exchange messages', (id, linked, unlinked) => {
  const { uncutLinks } = viewOf(bundledCourse.lesson(id).lab, '', 0)
  const pairs = uncutLinks.map(({ from, to }) => [from, to].sort().join(' '))
  expect(pairs).toEqual(expect.arrayContaining(linked))
  expect(pairs).not.toContain(unlinked)
})

test('a name that does not fit its card is shortened, and does not become an id', () => {
  const nodes = { office: { role: 'store' }, till: { role: 'store' }, depot: { role: 'store' } }
  const called = { office: 'Frankfurt am Main headquarters', till: 'Rome', depot: 'Oslo' }
  const text = textOf(viewOf(mesh(0, { nodes, called, map: ['office till depot'] })))
  expect(text).toMatch(/Frank.*…/)
  expect(text).not.toContain('office')
})
