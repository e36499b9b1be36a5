import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { startTerminal } from '../../test/e2e/terminal.ts'
import { environmentIn } from '../../test/support/environment.ts'
import { type Figure, medianBareNodeMs, quantile } from './ratios.ts'

const LARGEST_EXAMPLE = resolve('lessons/designs/online-boutique.yaml')
const TEN_PARTS = resolve('bench/support/ten-parts.yaml')
const ROBOT_SHOP = resolve('bench/support/robot-shop.yaml')
const PART_COUNTS = [10, 20, 30]
const REPORT_USAGE = `data:text/javascript,import{writeSync}from'node:fs';process.on('exit',()=>writeSync(3,JSON.stringify(process.resourceUsage())))`

/** `checkout` is the folder of a built netsplit. */
const runDesign = (
  checkout: string,
  home: string,
  ...args: readonly string[]
): { readonly ms: number; readonly cpuMs: number; readonly memoryMb: number } => {
  const startMs = performance.now()
  const command = ['--import', REPORT_USAGE, resolve(checkout, 'bin/netsplit.js'), 'design', ...args]
  const { status, output } = spawnSync(process.execPath, command, {
    env: environmentIn(home),
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
  })
  if (status !== 0 && status !== 1) throw new Error(`design ${args.join(' ')} failed: ${output[2]}`)
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(`${output[3]}`)
  return { ms: performance.now() - startMs, cpuMs: (userCPUTime + systemCPUTime) / 1000, memoryMb: maxRSS / 1024 }
}

const firstResultMs = async (home: string): Promise<number> => {
  const startMs = performance.now()
  const terminal = startTerminal({ cols: 80, rows: 24, home, args: ['design', LARGEST_EXAMPLE, '--no-color'] })
  await terminal.runUntil(/after [1-9]\d* of \d+ days|› ✗/)
  const ms = performance.now() - startMs
  terminal.send('\x03')
  await terminal.exited
  return ms
}

/**
 * A gateway with a database, and services behind it. Each service has a database and a kind of request, up to 12.
 * The calls lack their keys, and no order is saved with its row, so that a review has remedies to look for.
 */
const designWithParts = (count: number): string => {
  const services = Array.from({ length: (count - 3) >> 1 }, (_, index) => `s${String.fromCharCode(97 + index)}`)
  const calls = services.map(name => ({ call: name, at: name, steps: [{ save: 'row', at: `${name}-db` }] }))
  const kinds = Math.max(1, Math.min(12, calls.length))
  const stepsOf = (kind: number) => [{ save: 'order', at: 'db' }, ...calls.filter((_, index) => index % kinds === kind)]
  return JSON.stringify({
    format: 2,
    title: `${count} parts`,
    parts: {
      phones: { kind: 'clients', to: 'gateway', retries: 2, keys: true },
      gateway: { kind: 'app', count: 2 },
      db: { kind: 'database' },
      ...(count % 2 === 0 && { spare: { kind: 'provider' } }),
      ...Object.fromEntries(services.map(name => [name, { kind: 'app' }])),
      ...Object.fromEntries(services.map(name => [`${name}-db`, { kind: 'database' }])),
    },
    requests: Object.fromEntries(
      Array.from({ length: kinds }, (_, kind) => [`order${kind}`, { from: 'phones', perS: 2, steps: stepsOf(kind) }]),
    ),
    promises: [
      { says: 'No row is saved twice.', request: 'order0', once: 'row' },
      { says: 'Every order gets its row.', request: 'order1', every: 'order', has: 'row' },
    ],
  })
}

/** On a busy machine, only the ratio of the CPU times means anything. */
export const measureReviews = (home: string): readonly Figure[] => {
  const generated = PART_COUNTS.map(count => {
    const file = join(home, `${count}.json`)
    writeFileSync(file, designWithParts(count))
    return [`${count} parts`, file] as const
  })
  return [['robot shop', ROBOT_SHOP] as const, ...generated].flatMap(([name, file]): readonly Figure[] => {
    const [check, whole] = [runDesign('.', home, file, '--check'), runDesign('.', home, file, '--format', 'markdown')]
    return [
      { name: `${name}, CPU for --check`, value: check.cpuMs / 1000, unit: 's' },
      { name: `${name}, review`, value: whole.ms / check.ms, limit: 4, unit: 'x check' },
      { name: `${name}, CPU for review`, value: whole.cpuMs / check.cpuMs, limit: 4, unit: 'x check' },
      { name: `${name}, memory`, value: whole.memoryMb, limit: 600, unit: 'MB' },
    ]
  })
}

/** With `against`, another built checkout judges the same file of ten parts, with the same days and seeds. */
export const measureFiles = async (home: string, against?: string): Promise<readonly Figure[]> => {
  const nodeMs = medianBareNodeMs()
  const run = (...args: readonly string[]) => runDesign('.', home, ...args)
  const timeOf = (name: string, ms: number, limit?: number): Figure => ({
    name,
    value: ms / nodeMs,
    limit,
    unit: 'x node',
  })
  const firstMs: number[] = []
  // The first start makes the code cache.
  for (let start = 0; start < 6; start++) firstMs.push(await firstResultMs(home))
  const needsMs = Array.from({ length: 3 }, () => run(LARGEST_EXAMPLE, '--needs').ms)
  const review = run(LARGEST_EXAMPLE, '--format', 'markdown')
  const { ms } = run(TEN_PARTS, '--check')
  const otherMs = against && runDesign(against, home, TEN_PARTS, '--check').ms
  return [
    timeOf('example, first result', quantile(firstMs.slice(1), 0.5), 10),
    timeOf('example, --needs', quantile(needsMs, 0.5), 40),
    timeOf('example, review with remedies', review.ms, 800),
    { name: 'example, memory', value: review.memoryMb, limit: 600, unit: 'MB' },
    timeOf('ten parts, all days', ms),
    ...(otherMs ? [{ name: 'ten parts, against the other', value: (100 * ms) / otherMs, unit: '%' }] : []),
    ...measureReviews(home),
  ]
}
