import type { NodeId, RequestId } from '#/engine/kernel/ids.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { hasNote, type MessageRecord, type TraceEvent } from '#/engine/kernel/trace.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { PanelDefinitionOf } from '#/engine/lab/definition/panels/panel-schema.ts'
import { valueWithNodeLabels } from '#/engine/lab/naming/node-labels.ts'
import { requireNode } from '#/engine/lab/resolve/resolve-nodes.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import { compileCaption } from '../caption.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import { fogOf, isInFog, isYou, nameOfPart, withFarEnds } from '../fog.ts'
import { FOG } from '../label.ts'
import { compilePersonLabel } from '../live-label.ts'
import {
  attemptOf,
  isCopy,
  isErrorReply,
  originalOf,
  outcomeOfReply,
  type ReplyOutcome,
  sentMessageOf,
} from '../message-content.ts'
import type { LayerCall, ShrinkingLabel } from '../shapes/layers.ts'
import { markOn } from '../strike.ts'
import { troubleLabelOf } from '../trouble.ts'
import { withInput } from './attempts.ts'

const MAX_CALLS = 200

interface Attempt {
  readonly request: MessageRecord
  readonly number: number
  readonly reply?: MessageRecord
  readonly outcome?: ReplyOutcome | 'error'
  readonly answeredUs?: number
  /** Whether the caller passed the answer on, which it may do even after the timeout. */
  readonly isUsed?: boolean
  readonly callerCrashedUs?: number
  readonly lost?: 'request' | 'reply'
  readonly result?: 'applied' | 'applied again' | 'recognised'
}

interface LayersState {
  readonly op?: RequestId
  readonly attempts: readonly Attempt[]
}

const EMPTY: LayersState = { attempts: [] }

const policyOf = (run: RunView, node: NodeId): { readonly retries?: number; readonly timeoutMs?: number } =>
  run.config(node)

const withMessage = (
  attempts: readonly Attempt[],
  message: MessageRecord,
  event: TraceEvent,
  run: RunView,
): readonly Attempt[] => {
  const { attempt: number } = attemptOf(message, run)
  if (message.info.purpose === 'request') {
    const previous = attempts.findLast(({ request }) => request.from === message.from)?.number ?? 0
    return attempts.length < MAX_CALLS ? [...attempts, { request: message, number: number ?? previous + 1 }] : attempts
  }
  const index = attempts.findIndex(
    attempt =>
      !attempt.lost &&
      attempt.request.to === message.from &&
      !attempt.reply &&
      attempt.number === (number ?? attempt.number),
  )
  if (message.info.purpose !== 'reply' || index < 0) return attempts
  const applied = attempts.some(({ result }) => result) ? 'applied again' : 'applied'
  const result = hasNote(event, NOTE_TEXTS.duplicateRecognised)
    ? 'recognised'
    : hasNote(event, NOTE_TEXTS.applied) && applied
  return attempts.with(index, {
    ...attempts[index]!,
    reply: message,
    outcome: isErrorReply(message, run) ? 'error' : outcomeOfReply(message, event, run),
    ...(result && { result }),
  })
}

const observe = (before: LayersState, event: TraceEvent, run: RunView, client: NodeId, server: NodeId): LayersState => {
  const { cause, effects, atUs } = event
  const state = cause.type === 'invoke' && cause.node === client ? { op: cause.request.id, attempts: [] } : before
  let attempts: readonly Attempt[] = state.attempts
  const update = (change: (attempt: Attempt) => Partial<Attempt> | false): void => {
    attempts = attempts.map(attempt => ({ ...attempt, ...change(attempt) }))
  }
  if (state.op === undefined) return state
  if (cause.type === 'deliver' && cause.message.info.op === state.op) {
    const { message } = cause
    const isUsed = effects.some(effect => effect.type === 'completed' || sentMessageOf(effect, event))
    update(({ reply }) => reply?.id === message.id && { answeredUs: atUs, isUsed })
    const original = attempts.find(({ request }) => request.id === originalOf(message).id)
    if (original && isCopy(message) && message.to === server)
      attempts = [...attempts, { request: message, number: original.number }]
  }
  for (const effect of effects) {
    if (effect.type === 'status' && effect.status === 'down')
      update(({ request, callerCrashedUs = atUs }) => request.from === effect.node && { callerCrashedUs })
    if ((effect.type !== 'sent' && effect.type !== 'lost') || effect.message.info.op !== state.op) continue
    const { id } = effect.message
    if (sentMessageOf(effect, event)) attempts = withMessage(attempts, effect.message, event, run)
    if (effect.type === 'lost')
      update(({ request, reply }) => (request.id === id ? { lost: 'request' } : reply?.id === id && { lost: 'reply' }))
  }
  return attempts === state.attempts ? state : { ...state, attempts }
}

const signed = (sign: string, words: string, tint: ShrinkingLabel['tint'], ...shorter: string[]): ShrinkingLabel => ({
  texts: [`${sign} ${words}`, ...shorter, sign],
  words,
  tint,
})

const stateOf = (
  { request, outcome, answeredUs, isUsed, lost, number, callerCrashedUs = Infinity }: Attempt,
  siblings: readonly Attempt[],
  run: RunView,
): ShrinkingLabel => {
  const { timeoutMs, retries = 0 } = policyOf(run, request.from)
  const timeoutUs = 1000 * (timeoutMs || Infinity)
  const deadlineUs = request.sentUs + timeoutUs
  if (isCopy(request)) return signed('+', 'copy', 'highlight', 'copy')
  if (callerCrashedUs < Math.min(deadlineUs, answeredUs ?? Infinity)) return signed('✗', 'crashed', 'bad', 'crashed')
  if (answeredUs !== undefined && answeredUs < deadlineUs) {
    if (outcome === 'ok') return signed('✓', 'OK', 'ok')
    if (outcome === 'error') return signed('✗', 'error', 'bad', 'error')
    return outcome === 'refused' ? signed('✗', 'refused', 'bad') : signed('?', 'unknown', 'highlight')
  }
  const areAllLate = siblings.every(one => (one.answeredUs ?? Infinity) >= one.request.sentUs + timeoutUs)
  if (isUsed && outcome === 'ok' && areAllLate) return signed('✓', 'late OK', 'ok', 'late OK')
  if (lost === 'reply') return signed('✗', 'answer lost', 'bad', '✗ lost')
  if (lost === 'request') return signed('✗', 'call lost', 'bad', '✗ lost')
  const isTimerDue = run.world.nodes[request.from]?.timers.some(({ firesUs }) => firesUs === deadlineUs)
  if (run.nowUs < deadlineUs || isTimerDue) return signed('○', 'waits', 'cyan')
  const isLast = number % (retries + 1) === 0
  const hasLateAnswer = siblings.some(sibling => (sibling.answeredUs ?? Infinity) < deadlineUs)
  return isLast && !hasLateAnswer
    ? signed('✗', 'gave up', 'bad', 'gave up')
    : signed('✗', 'timeout', 'highlight', 'timeout')
}

const resultOf = ({ result, lost, reply }: Attempt, applied: string): ShrinkingLabel => {
  if (result === 'recognised') return { texts: ['same key', '='], words: 'same key', tint: 'ok' }
  if (result)
    return { texts: [applied, [...applied][0]!], words: applied, tint: result === 'applied' ? 'strong' : 'bad' }
  return { texts: lost || reply ? [''] : ['·'], tint: 'plain' }
}

const sentLabel = (us: number): ShrinkingLabel => {
  const seconds = Number((us / 1e6).toFixed(1))
  return { texts: [`${seconds} s`, `${seconds}`], tint: 'plain' }
}

const IN_FOG: ShrinkingLabel = { texts: [FOG.text, FOG.text[0]!], words: FOG.text, tint: 'fog' }

/** The machine does not see what becomes of its calls, and knows of those above it only once they make it call. */
const callsInSight = (
  calls: readonly LayerCall[],
  callers: readonly NodeId[],
  page: PanelPageContext,
): readonly LayerCall[] =>
  isYou(page, callers[0])
    ? calls.map(({ state, atServer }) => ({
        state,
        causes: [],
        atServer: { result: IN_FOG, sent: atServer?.sent ?? { texts: [], tint: 'plain' } },
      }))
    : calls
        .map(call => ({
          state: isInFog(page, callers[0]!) ? IN_FOG : call.state,
          causes: callsInSight(call.causes, callers.slice(1), page),
        }))
        .filter(({ causes }) => causes.length > 0)

/** Without what only the network knows, and without the calls that a crash has wiped from memory. */
const attemptsInSight = (attempts: readonly Attempt[], page: PanelPageContext): readonly Attempt[] =>
  attempts
    .filter(({ request, callerCrashedUs }) => !isCopy(request) && !(callerCrashedUs && isYou(page, request.from)))
    .map(({ lost: _, ...attempt }) => attempt)

/** A what-if has no marks, so there the status has to tell of a cut. */
const statusOfServer = (node: NodeId, run: RunView, page: PanelPageContext): string => {
  const status = run.status(node)
  if (status !== 'up') return status === 'paused' ? 'frozen' : status
  return markOn([node], run, page) ? '' : (troubleLabelOf(run, node)?.text ?? '')
}

export const createLayersDataSource: PanelDataSourceFactory<PanelDefinitionOf<'layers'>, LayersState> = (
  definition,
  lab,
  path,
) => {
  const nodes = definition.layers.map((name, index) => requireNode(name, lab.nodes, [...path, 'layers', index]))
  const [callers, server] = [nodes.slice(0, -1), nodes.at(-1)!]
  const user = compilePersonLabel(definition.user, lab, [...path, 'user'])
  const caption = compileCaption(definition.caption, lab, path)
  const nameOf = (node: NodeId, run: RunView): string =>
    lookup(definition.names ?? {}, node) ?? valueWithNodeLabels(run.lab, node)

  // A service numbers its attempts by those of its caller: with two retries, 4 to 6 serve the caller's second.
  const callsOf = (attempts: readonly Attempt[], run: RunView, layer = 0, parent?: number): readonly LayerCall[] => {
    const caller = callers[layer]
    if (caller === undefined) return []
    const perParent = (policyOf(run, caller).retries ?? 0) + 1
    return attempts
      .filter(({ request }) => request.from === caller)
      .filter(({ number }) => parent === undefined || Math.ceil(number / perParent) === parent)
      .map((attempt, _, siblings) => ({
        state: stateOf(attempt, siblings, run),
        causes: callsOf(attempts, run, layer + 1, attempt.number),
        ...(attempt.request.to === server && {
          atServer: {
            result: resultOf(attempt, withInput(definition.applied, attempt.request, run)),
            sent: sentLabel(attempt.request.sentUs - (run.lab.isUnscripted ? 0 : attempts[0]!.request.sentUs)),
          },
        }),
      }))
  }

  return {
    machines: [server],
    hasPlaceFor: node => nodes.includes(node),
    drawsFailuresOf: client => client === nodes[0],
    observe: (state = EMPTY, event, run) => observe(state, event, run, nodes[0]!, server),
    supportsFog: machine => callers.includes(machine),
    picture: (run, pageContext, { attempts } = EMPTY) => {
      const page = withFarEnds(pageContext, nodes)
      const hasFog = fogOf(page) !== null
      // Of the layers below the machine, one row of fog is enough.
      const shown = hasFog ? nodes.slice(0, nodes.findIndex(node => isYou(page, node)) + 2) : nodes
      const last = shown.at(-1)!
      const headingOf = (node: NodeId) => nameOfPart(page, node, { text: nameOf(node, run), tint: 'strong' })
      return {
        title: definition.title,
        aside: run.history.filter(({ client }) => client === nodes[0]).length > 1 ? 'the latest only' : undefined,
        shapes: [
          {
            kind: 'layers',
            user: user(run, page),
            layers: shown.slice(0, -1).map(node => {
              const { timeoutMs } = policyOf(run, node)
              const trouble = hasFog || run.status(node) === 'up' ? undefined : troubleLabelOf(run, node)?.text
              return {
                name: headingOf(node),
                timeout: timeoutMs ? `${timeoutMs / 1000} s` : 'none',
                trouble,
                mark: markOn([node], run, page),
              }
            }),
            server: {
              name: headingOf(last),
              status: last in run.world.nodes && !hasFog ? statusOfServer(last, run, page) : '',
              mark: markOn([last], run, page),
            },
            calls: hasFog
              ? callsInSight(callsOf(attemptsInSight(attempts, page), run), callers, page)
              : callsOf(attempts, run),
          },
          ...caption(run, page),
        ],
      }
    },
  }
}
