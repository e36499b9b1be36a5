import type { Day, Random, Rules, Run } from './netsplit-judge'

export function day(random: Random): Day {
  const requests = Array.from({ length: random.int(1, 3) }, () => ({
    by: 'alice',
    type: 'ask',
    body: { city: random.pick(['Oslo', 'Lima', 'Rome']) },
  }))
  return {
    // With up to 15 ms each way, the slowest answer takes just under 0.2 s.
    setup: { measureMs: random.pick([10, 80, 169]) },
    requests,
    faults: [{ kind: 'lose', between: ['app', 'station'], chance: random.pick([0.1, 0.3, 1]) }],
  }
}

const questionsOf = (run: Run) => run.calls.filter(({ from }) => from === 'alice')

export const rules: Rules = {
  answered(run) {
    const failed = questionsOf(run).find(({ outcome }) => outcome !== 'ok')
    const what = failed?.outcome === 'refused' ? 'gets a refusal instead of an answer' : 'has no answer after 1 s'
    return failed && { atMs: failed.endMs, text: `Alice ${what}` }
  },

  measured(run) {
    for (const { body, answer, atMs, endMs } of questionsOf(run).filter(({ outcome }) => outcome === 'ok')) {
      const breach = (text: string) => ({ atMs: endMs, text })
      const calls = run.calls.filter(
        call => call.to === 'station' && call.body.city === body.city && call.atMs >= atMs && call.atMs <= endMs!,
      )
      if (calls.length === 0) return breach(`The app answers without asking the station about ${body.city}`)
      if (answer.degrees !== null && !calls.some(call => call.answer?.degrees === answer.degrees))
        return breach(`Alice is told ${answer.degrees} degrees, which is not the station's answer`)
      const firstMs = calls[0].atMs
      const traffic = run.messages.filter(
        message => message.type === 'measure' && message.atMs >= firstMs && message.atMs <= firstMs + 200,
      )
      if (answer.degrees === null && traffic.every(({ receivedMs }) => receivedMs !== null))
        return breach('Alice gets no temperature, although the station answers within 0.2 s')
    }
  },
}
