import { expect, it } from 'vitest'
import { accountOf } from '#/engine/experiment/account/account.ts'
import { factsOf } from '#/engine/experiment/account/facts.ts'
import { startSession } from '#/engine/experiment/plan.ts'
import { lookAhead, stopsUsOf } from '#/engine/experiment/rest.ts'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { sectionsOf } from '#/tui/screens/lesson/experiment/experiment-words.ts'
import { bundledCourse } from '../../../../support/bundled-course.ts'
import { sweepsAreWhole } from '../../../../support/sample.ts'
import { Trial } from '../../../app/trial.ts'
import { playToStop } from './transcript.ts'

const contentsOf = session => {
  const { nowUs, recorded, history, commandLog, story, findings, goals, settings, world } = session
  const nodes = Object.values(world.nodes).map(({ state }) => state)
  return {
    nowUs,
    trace: recorded.view.trace,
    history,
    commandLog,
    story,
    findings,
    goals,
    observerStates: session.run.observerStates,
    settings,
    nodes,
  }
}

/** The scene and the actions are copies, so that nothing comes from a cache. */
const expectSameAsFromStart = ({ state, sections }) => {
  const scene = { ...state.scene, baseline: { ...state.scene.baseline } }
  const plan = { ...state.plan, acts: state.plan.acts.map(act => ({ ...act })) }
  const session = startSession(scene, plan).advanceTo(state.run.session.nowUs)
  const outlook = runToCompletion(lookAhead(scene, plan, session))
  const facts = runToCompletion(factsOf(scene, plan, outlook))
  expect(contentsOf(state.run.session)).toEqual(contentsOf(session))
  expect(contentsOf(state.future.result.ahead)).toEqual(contentsOf(outlook.ahead))
  expect(stopsUsOf(state.future.result)).toEqual(stopsUsOf(outlook))
  expect(sections).toEqual(accountOf(scene.baseline, plan, session, facts))
}

/** Each step is some keys, and whether they resume the run. Undo, a switch and a new kind of action start it again. */
const expectSteps = (trial, steps) => {
  const results = steps.map(([keys]) => {
    const before = trial.screen.state.run.session
    const { state } = playToStop(trial.press(keys)).screen
    // Every new run builds its own spec.
    return { state, sections: sectionsOf(state), way: state.run.session.spec === before.spec ? 'resumes' : 'starts' }
  })
  expect(results.map(({ way }, at) => [steps[at][0], way])).toEqual(steps)
  results.forEach(expectSameAsFromStart)
  return results.map(({ state }) => state.plan)
}

it('a resumed experiment equals one that is simulated from the start, also around undo, redo and a rewound fault', () => {
  const trial = playToStop(new Trial(bundledCourse).openLesson('failures/symmetric-partition'))
  const plans = expectSteps(trial, [
    ['k 1', 'starts'],
    ['h', 'starts'],
    ['b', 'starts'],
    ['w', 'resumes'],
    ['k 2', 'resumes'],
    ['u', 'starts'],
    ['U', 'resumes'],
    ['b', 'resumes'],
    ['k left left left left 3', 'resumes'],
    ['space', 'resumes'],
  ])
  // The second kill brings a request along.
  expect(plans.map(({ acts }) => acts.length)).toEqual([1, 2, 3, 4, 6, 4, 6, 7, 8, 8])
  const [request, rewound] = plans.at(-1).acts.slice(-2)
  expect(rewound.atUs).toBeLessThan(request.atUs)
})

it.runIf(sweepsAreWhole)('so does one in the sandbox, after a switch and with drops', () => {
  const trial = playToStop(new Trial(bundledCourse).perform([{ type: 'open-lab', name: 'cap/cp-or-ap' }]))
  const plans = expectSteps(trial, [
    ['w', 'resumes'],
    ['b', 'resumes'],
    ['s', 'starts'],
    ['w', 'resumes'],
    ['d end enter', 'starts'],
    ['w', 'resumes'],
    ['d end down enter', 'resumes'],
    ['w', 'resumes'],
  ])
  expect(plans[2].settings).not.toEqual(plans[1].settings)
  expect(plans.at(-1).acts.filter(({ kind }) => kind === 'drop')).toHaveLength(2)
})
