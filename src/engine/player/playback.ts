import { areShallowEqual } from '../kernel/memoize-last.ts'
import { hasMoves } from './direction.ts'
import { extendForecast } from './extend-forecast.ts'
import { type Forecast, momentOf, startForecast, workloadEndUsOf } from './forecast.ts'
import { isComputing, isPlaying, showsResult } from './playback-state.ts'
import { frameAt, isBefore, lastKeyframeOf, type Moment, type Schedule, scheduleOf } from './schedule.ts'
import { type StageRun, stageRunWithSession } from './stage-run.ts'
import { beatsOf, finalMomentOf, nextStopAfter, sessionAt } from './stops.ts'

/** The run's forecast, unless a move, a switch or a step back has outdated it. */
export const currentForecastOf = (run: StageRun): Forecast | null => {
  const { forecast, session, direction, showsBackgroundTraffic } = run
  const isCurrent =
    forecast?.direction === direction &&
    forecast.showsBackgroundTraffic === showsBackgroundTraffic &&
    forecast.start.spec === session.spec &&
    areShallowEqual(forecast.start.commands, session.commands) &&
    !isBefore(momentOf(session), momentOf(forecast.start))
  return isCurrent ? forecast : null
}

/** Whether the run has been played to the point after which nothing more happens by itself. */
export const isAtFinalMoment = (run: StageRun): boolean => {
  const forecast = currentForecastOf(run)
  if (isPlaying(run) || !forecast?.end) return false
  const final = finalMomentOf(forecast)
  return final === null || !isBefore(momentOf(run.session), final)
}

/** Whether playing on would only move the clock: no sentence, stop or background client lies ahead. */
export const hasNothingLeftToTell = (run: StageRun): boolean => {
  const { session, direction } = run
  const forecast = currentForecastOf(run)
  if (isPlaying(run) || !forecast?.end || workloadEndUsOf(session) > session.nowUs) return false
  const [now, final] = [momentOf(session), finalMomentOf(forecast)]
  const news = [
    ...beatsOf(forecast).filter(({ sentence }) => sentence !== null),
    ...direction.stops.flatMap(stop => forecast.firstMet.get(stop) ?? []),
  ]
  return final === null || !news.some(moment => isBefore(now, moment) && !isBefore(final, moment))
}

const scheduleTo = ({ session }: StageRun, forecast: Forecast, stop: Moment): Schedule => {
  const { direction } = forecast
  const seen = direction.kind === 'prediction' ? direction.seen : []
  const lines = forecast.ahead.story.filter(({ index }) => index >= session.eventCount)
  const firstNews = lines.find(({ text }) => !seen.includes(text))
  return scheduleOf(beatsOf(forecast), momentOf(session), stop, {
    followsMessages: direction.followsMessages,
    seenCount: seen.length === 0 ? 0 : (firstNews?.index ?? stop.count),
    ...(workloadEndUsOf(session) > session.nowUs && { steadyUsPerMs: session.lab.paceMsPerS }),
  })
}

const comeToRest = (run: StageRun): StageRun => ({ ...run, playback: { kind: showsResult(run) ? 'result' : 'paused' } })

const arriveAt = (run: StageRun, forecast: Forecast, stop: Moment): StageRun =>
  comeToRest(stageRunWithSession(run, sessionAt(forecast, stop)))

/** Simulates one more slice and, once the future is known, sets off for the next stop or shows the result. */
const compute = (before: StageRun): StageRun => {
  const known =
    currentForecastOf(before) ?? startForecast(before.session, before.direction, before.showsBackgroundTraffic)
  const forecast = known.end === null ? extendForecast(known) : known
  const run = { ...before, forecast }
  if (forecast.end === null) return run
  const stop = showsResult(run) ? finalMomentOf(forecast) : nextStopAfter(forecast, momentOf(run.session))
  if (stop === null) return comeToRest(run)
  const schedule = scheduleTo(run, forecast, stop)
  const skipped = schedule.flatMap(({ us, skips }, index) =>
    skips ? { fromUs: schedule[index - 1]!.us, toUs: us } : [],
  )
  const directed = { ...run, skipped: [...run.skipped.filter(({ toUs }) => toUs <= schedule[0].us), ...skipped] }
  if (showsResult(run)) return arriveAt(directed, forecast, stop)
  return { ...directed, playback: { kind: 'scheduled', schedule, playedMs: 0 } }
}

/**
 * Plays on to the next stop, or stays where it is if nothing happens by itself. The simulation is left to the ticks
 * that follow, so that the key shows at once.
 */
export const playStageRun = (run: StageRun): StageRun => ({
  ...run,
  playback: { kind: 'computing' },
})

/** Plays on although nothing new is expected, because a timer or a lease may have to run out before the next move. */
export const letTimePass = (run: StageRun): StageRun => {
  const forecast = startForecast(run.session, run.direction, run.showsBackgroundTraffic)
  return playStageRun({ ...run, forecast: { ...forecast, minUs: run.session.nowUs + run.session.lab.untilUs / 4 } })
}

/** Goes to the run's final moment without playing it. */
export const showResult = (run: StageRun): StageRun => ({ ...run, playback: { kind: 'computing-result' } })

/** Plays the run from its beginning, with the moves that have been made. */
export const replayStageRun = (run: StageRun): StageRun => {
  const session = run.session.seek({ us: run.setupEndUs })
  return playStageRun(stageRunWithSession({ ...run, story: [] }, session))
}

/** Finishes what a playing run is doing, without waiting. */
export const jumpToStop = (from: StageRun): StageRun => {
  let run = from
  while (isComputing(run)) run = compute(run)
  const { forecast, playback } = run
  return forecast && playback.kind === 'scheduled' ? arriveAt(run, forecast, lastKeyframeOf(playback.schedule)) : run
}

const followSchedule = (run: StageRun, schedule: Schedule, playedMs: number): StageRun => {
  if (playedMs >= lastKeyframeOf(schedule).ms) return jumpToStop(run)
  const { session } = run
  const { us, count } = frameAt(schedule, playedMs)
  const atBeat = count > session.eventCount ? session.seek({ eventCount: count }) : session
  const shown = stageRunWithSession(run, us > atBeat.nowUs ? atBeat.seek({ us }) : atBeat)
  return { ...shown, playback: { kind: 'scheduled', schedule, playedMs } }
}

export const tickStageRun = (run: StageRun, elapsedMs: number): StageRun => {
  const { playback } = run
  switch (playback.kind) {
    case 'computing':
    case 'computing-result':
      return compute(run)
    case 'scheduled':
      return followSchedule(run, playback.schedule, playback.playedMs + elapsedMs)
    case 'paused':
    case 'lined-up':
    case 'result':
      return run
  }
}

/** Whether the run has stopped on its way to its goal or, if it has none, to its end, and needs no further move. */
export const goesOnByItself = (run: StageRun): boolean => {
  const { direction } = run
  const end = currentForecastOf(run)?.end
  return (
    hasMoves(direction) && (direction.kind === 'attempt' ? end === 'reached' : Boolean(end)) && !isAtFinalMoment(run)
  )
}
