import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { lessonsAndChapters } from '#/course/content/catalogue/course.ts'
import { namesInShowList } from '#/course/content/lesson/show-list.ts'
import { whatIfsOfPage } from '#/course/content/play/page-baseline.ts'
import { playKeys } from '#/course/content/play/printed-keys.ts'
import { stepsOf } from '#/engine/faults/scene/steps.ts'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { hasOutdatedFigure } from '#/engine/lab/definition/departures.ts'
import { formatChange } from '#/engine/lab/language/change.ts'
import { displayNameOf } from '#/engine/lab/naming/names.ts'
import { parseStaticNodeSet } from '#/engine/lab/resolve/resolve-nodes.ts'
import { panelDataSourcesOf } from '#/engine/pictures/resolve-panels.ts'
import { NO_PAGE } from '#/engine/pictures/sources/path-messages.ts'
import { nodeNamed, troubleOf } from '#/engine/pictures/trouble.ts'
import { applyChange } from '#/engine/what-if/apply-change.ts'
import { changeOf, describeDraft } from '#/engine/what-if/draft.ts'
import { draftOfChange, draftOfUnlistedChange } from '#/engine/what-if/find-draft.ts'
import { replayWithChange } from '#/engine/what-if/replay.ts'
import { subjectsOf } from '#/engine/what-if/subjects.ts'
import { stageReplay } from '#/engine/what-if/what-if-runs.ts'
import { originOfPage } from '#/tui/screens/what-if/origins.ts'
import { isSchematicPath, undrawnTroublesOf, whatIfShowListOf } from '#/tui/screens/what-if/what-if-picture.ts'
import { panelFromPicture } from '#/tui/stage/picture-panel.ts'
import { plainText } from '#/tui/terminal/line.ts'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Choices } from '../../../support/choices.ts'
import { sampled } from '../../../support/course-sample.ts'
import { sample } from '../../../support/sample.ts'
import { shareRuns } from '../../../support/shared-runs.ts'
import { plainTheme } from '../../app/trial.ts'
import { lessonIds, randomChange, storiesOf } from './stories.ts'

const isCrashOrCut = ({ label }) => label === 'crashes' || label.includes('cut off')

const drawnText = ({ picture }) => {
  const panel = panelFromPicture(picture)
  return panel.draw(76, panel.heightRange(76).min, plainTheme).map(plainText).join('\n')
}

/** What a what-if shows at the end of its story. */
const stageOf = (page, before, change) => {
  const after = runToCompletion(replayWithChange(before, change, true))
  const origin = originOfPage(page)
  const { session } = runToCompletion(stageReplay(after, origin))
  const showList = whatIfShowListOf(origin.showList, session.lab, before.view)
  const panels = namesInShowList(showList, 'panel').map(name => ({
    definition: session.lab.panels.get(name),
    picture: session.picture(name, { ...NO_PAGE, setupEndUs: before.baseline.setupEndUs }),
  }))
  return { after, session, showList, panels }
}

const isMapStandingIn = ({ page, before, offer }) => {
  const showsMap = ({ lab }) => whatIfShowListOf(originOfPage(page).showList, lab, before.view).includes('map')
  return showsMap(applyChange(before.baseline, stepsOf(before.view), offer.change)) && !showsMap(before)
}

/** Most of the time goes into these, so they get a smaller sample. */
const hasLongStory = ({ before }) => before.view.eventCount > 300

const TROUBLE_SIGNS = { dead: /dead|\bdown\b/, frozen: /frozen/, 'cut off': /cut off|partition|┃/ }

/** A lab may end its scene with a freeze that is no part of the story. The learner's own is never excused. */
const onlyEndsScene = ({ lab, story }, node) =>
  !lab.departures.verbs.includes('pause') &&
  story.every(({ kind, statuses }) => kind !== 'action' || statuses?.[node] !== 'paused')

const unshownTroubles = ({ after, session, showList, panels }) => {
  if (showList.includes('map')) return []
  const sentence = undrawnTroublesOf(showList, session).toLowerCase()
  const opening = session.seek({ us: Math.max(0, after.baseline.setupEndUs - 1) })
  return session.servers.flatMap(node => {
    const trouble = troubleOf(session, node)
    const isShown =
      !trouble ||
      // The hidden set-up appears nowhere.
      (trouble === 'dead' && after.baseline.setupEndUs > 0 && troubleOf(opening, node) === 'dead') ||
      (trouble === 'frozen' && onlyEndsScene(session, node)) ||
      sentence.includes(displayNameOf(session.lab, node).toLowerCase()) ||
      panels.some(panel => TROUBLE_SIGNS[trouble].test(drawnText(panel)))
    return isShown ? [] : `${node} is ${trouble}, but not shown so`
  })
}

const nodesOfBoxes = ({ boxes }, lab) =>
  boxes.map(({ node, name }) => (node ? parseStaticNodeSet(node, lab.names, []) : [nodeNamed(lab, name) ?? []].flat()))

const inventedArrows = ({ after, session, panels }) =>
  panels.flatMap(({ definition, picture }) => {
    if (definition.kind !== 'path') return []
    const nodes = nodesOfBoxes(definition, session.lab)
    const exists = ({ from, to, isStopped, isOnItsWay }) =>
      after.view.trace.some(({ cause, effects }) =>
        (isStopped || isOnItsWay ? effects : [cause]).some(
          ({ message }) => nodes[from].includes(message?.from) && nodes[to].includes(message.to),
        ),
      )
    return picture.shapes[0].rows
      .flatMap(({ arrows }) => arrows)
      .filter(arrow => arrow.from !== arrow.to && !exists(arrow))
      .map(({ label }) => `the arrow "${label.text}" is no message of the run`)
  })

const textsOf = label => [label ?? []].flat(2).map(one => one.text ?? one)

const authorsLeftovers = ({ session, panels }) =>
  panels.flatMap(panel => {
    const { notes, caption, aside } = panel.definition
    const figures = [aside ?? []]
      .flat()
      .filter(text => typeof text === 'string' && hasOutdatedFigure(text, session.lab.departures))
    const shown = JSON.stringify([panel.picture.aside, panel.picture.shapes.filter(({ kind }) => kind === 'text')])
    const ofAnyRun = textsOf([notes, caption].flat(3).filter(label => label?.anyRun))
    return [...textsOf(notes), ...textsOf(caption), ...figures]
      .filter(text => !ofAnyRun.includes(text))
      .filter(text => text.trim() !== '' && shown.includes(JSON.stringify(text)))
      .map(text => `"${text}" was written for another story`)
  })

/** A page draws the faults of its own keys in its author's words. */
const OWN_TROUBLE_SIGNS = { dead: /dead|down|crash/, frozen: /frozen|hangs/, 'cut off': /cut|partition|┃|╳/ }

const faultsAfterOwnKeys = (page, keys) => {
  const { session } = playKeys(keys, page.openingRun).run
  // An arrow may span the machines that pass its message on.
  const hasTalked = (a, b, passed = []) =>
    session.contacts.some(
      ({ from, to }) => from === a && (to === b || (!passed.includes(to) && hasTalked(to, b, [...passed, a]))),
    )
  return namesInShowList(originOfPage(page).showList, 'panel').flatMap(name => {
    const [definition, picture] = [session.lab.panels.get(name), session.picture(name, NO_PAGE)]
    const unshown = (panelDataSourcesOf(session.lab).get(name).machines ?? [])
      .filter(node => OWN_TROUBLE_SIGNS[troubleOf(session, node)]?.test(drawnText({ picture })) === false)
      .map(node => `${node} is ${troubleOf(session, node)}, but not shown so`)
    if (definition.kind !== 'path' || definition.oneStory || isSchematicPath(name, session)) return unshown
    const nodes = nodesOfBoxes(definition, session.lab)
    const invented = picture.shapes[0].rows
      .flatMap(({ arrows }) => arrows)
      .filter(({ from, to }) => from !== to && nodes[from].length > 0 && nodes[to].length > 0)
      .filter(({ from, to }) => !nodes[from].some(a => nodes[to].some(b => hasTalked(a, b))))
      .map(({ label }) => `the arrow "${label.text}" is no message of the run`)
    return [...unshown, ...invented]
  })
}

const counts = { crashesAndCuts: 0, standIns: 0 }

describe.each(sample(sampled.labs(lessonIds), 3, 'every page'))('%s', id => {
  let stories: ReturnType<typeof storiesOf> | undefined
  const load = () => {
    stories ??= storiesOf(id)
    return stories
  }
  beforeAll(shareRuns)
  afterAll(() => {
    stories = undefined
  })

  it('asks what if on its main path, and the rows of each question give its change', () => {
    const asking = load().filter(({ page }) => whatIfsOfPage(page).length > 0)
    const { mainPageCount } = lessonsAndChapters(bundledCourse.index).find(lesson => lesson.id === id)
    expect(asking[0].page.page).toBeLessThan(mainPageCount)
    for (const { page, before } of asking)
      for (const { change } of whatIfsOfPage(page)) {
        const draft = draftOfChange(before, change, subjectsOf(before)) ?? draftOfUnlistedChange(before, change)
        expect(formatChange(changeOf(draft))).toBe(formatChange(change))
      }
  })

  it("has true pictures after random presses of a page's own keys", () => {
    const choices = new Choices(lessonIds.indexOf(id))
    const presses = load().flatMap(({ name, page }) => {
      const letters = [...page.controls.moves, ...page.controls.switches.map(({ key }) => key)]
      if (letters.length === 0) return []
      const keys = Array.from({ length: 1 + choices.below(4) }, () => choices.of(letters))
      return { name, page, keys }
    })
    const faults = sample(presses, 1, id).flatMap(({ name, page, keys }) =>
      faultsAfterOwnKeys(page, keys).map(fault => `${name} ${keys.join(' ')}: ${fault}`),
    )
    expect(faults).toEqual([])
  })

  it('has true pictures after random changes', () => {
    const choices = new Choices(lessonIds.indexOf(id))
    const changes = load()
      .flatMap(story =>
        [isCrashOrCut, undefined].map(wanted => ({
          ...story,
          wanted,
          offer: randomChange(story.before, choices, wanted),
        })),
      )
      .filter(({ offer }) => offer?.change.length)
    const crashesAndCuts = changes.filter(({ wanted }) => wanted)
    counts.crashesAndCuts += crashesAndCuts.length
    counts.standIns += crashesAndCuts.filter(isMapStandingIn).length
    const played = [
      ...sample(
        changes.filter(one => !hasLongStory(one)),
        3,
        id,
      ),
      ...sample(changes.filter(hasLongStory), 1, id),
    ]
    const faults = played.flatMap(({ name, page, before, offer }) => {
      const stage = stageOf(page, before, offer.change)
      if (!stage.session.lab.departures) return []
      const words = JSON.stringify([describeDraft(offer.draft), offer.rows.map(({ text }) => text)])
      return [
        ...(draftOfChange(before, offer.change, subjectsOf(before)) ? [] : ['its run code would open without rows']),
        ...unshownTroubles(stage),
        ...inventedArrows(stage),
        ...authorsLeftovers(stage),
        ...(words.match(/[Uu]ndefined|NaN|Infinity|\[object/) ?? []),
      ].map(fault => `${name} ${formatChange(offer.change)}: ${fault}`)
    })
    expect(faults).toEqual([])
  })
})

it("keeps the page's picture for at least two thirds of those crashes and cuts", async ({ annotate }) => {
  await annotate(`The map stands in for ${counts.standIns} of ${counts.crashesAndCuts}.`)
  expect(3 * counts.standIns).toBeLessThanOrEqual(counts.crashesAndCuts)
})
