import type { IncidentTransition } from '../screens/incident/incident-state.ts'
import type { AppUpdateResult } from './app-message.ts'
import { applyScreenTransition } from './apply-screen-transition.ts'
import { goBack } from './go-back.ts'
import { type AppModel, currentScreen } from './model.ts'
import { openBrief, openIncidentList } from './open.ts'

export const applyIncidentTransition = (
  model: AppModel,
  { leadsTo, ...transition }: IncidentTransition,
): AppUpdateResult => {
  const [next, effects] = applyScreenTransition(model, transition)
  if (leadsTo === undefined) return [next, effects]
  if (leadsTo.kind === 'design') return [openBrief(next, leadsTo.brief), effects]
  const left = goBack(next)
  // If a lesson or a route offered the incident, the learner returns there instead of choosing another incident.
  const returnsToOffer = leadsTo.kind === 'next-incident' && ['lesson', 'route-list'].includes(currentScreen(left).kind)
  return [returnsToOffer ? left : openIncidentList(left, transition.state.simulation.incident.id), effects]
}
