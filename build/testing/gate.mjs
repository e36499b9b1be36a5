// Runs the checks and the tests, and ends with the line `N passed, N failed`.
//   npm run check            changed  types, and the lint and the tests of what has changed
//   npm test                 quick    types, lint and the quick tests
//   npm run test:slow        slow     spelling, dead code and the slow tests, with samples of their sweeps
//   npm run test:all         all      all checks and tests, with whole sweeps
//   npm run test:all -- 2/12 all      the second of twelve parts of that
import { spawn } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { changedFiles } from './changed.mjs'
import { changedContent, testsOfContent } from './changed-content.mjs'
import { cpuSeconds } from './cpu-time.mjs'
import { slowTestsOfPart } from './test-files.mjs'
import { testsNear } from './tests-near.mjs'

process.chdir(`${import.meta.dirname}/../..`)

const MAX_LISTED_FAILURES = 10
const REPORTS = join('node_modules', '.cache', 'netsplit')
const REPORTERS = ['minimal', 'json', './test/support/progress-reporter.ts', './test/support/slowest-files-reporter.ts']

/**
 * The script behind a tool. Node runs it directly, because npm's .cmd shims need a shell, which splits paths at spaces.
 */
const bin = (name, packageName = name) => {
  const folder = join('node_modules', packageName)
  return join(folder, JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).bin[name])
}

const build = { name: 'build', command: ['build/build.mjs'] }
// The tests keep the other cores busy, and parallel checkers would repeat one another's work.
const types = { name: 'types', command: [bin('tsc', 'typescript'), '-b', '--singleThreaded'] }
const lint = (paths = ['.']) => ({
  name: 'lint',
  command: [
    bin('biome', '@biomejs/biome'),
    'check',
    '--error-on-warnings',
    '--no-errors-on-unmatched',
    '--files-ignore-unknown=true',
    ...paths,
  ],
})
// cspell checks a file again if its contents, the configuration or a dictionary has changed.
const spellingCache = ['--cache', '--cache-strategy=content', '--cache-location=node_modules/.cache/cspell.json']
const spelling = {
  name: 'spelling',
  command: [bin('cspell'), 'lint', '--no-progress', '--no-summary', ...spellingCache],
}
const deadCode = { name: 'dead code', command: [bin('knip')] }

const tests = (part, args) => {
  const report = join(REPORTS, `${part}-tests.json`)
  const output = [...REPORTERS.map(reporter => `--reporter=${reporter}`), `--outputFile.json=${report}`]
  // With --update=none, a missing golden file is a failure and is not written.
  return {
    name: `${part} tests`,
    live: true,
    report,
    command: [bin('vitest'), 'run', ...args, '--update=none', ...output],
  }
}
const quick = (...args) => tests('quick', ['--project=quick', ...args])
const slow = (...args) => tests('slow', args)

const note = text => process.stdout.write(`     ${text}\n`)

const wholeTestsOf = ids => {
  if (ids.length === 0) return []
  note(`the whole tests of ${ids.join(', ')} will run`)
  const { own, shared, titles } = testsOfContent(ids)
  const ofSweeps = tests('content', ['--mode=all', `--testNamePattern=${titles}`, ...shared])
  return own.length === 0 ? [[ofSweeps]] : [[ofSweeps], [tests('own', ['--mode=all', ...own])]]
}

const changed = async () => {
  const files = changedFiles()
  if (files === null) {
    note('git cannot tell what has changed here, so all quick tests will run')
    return [[lint(), quick()]]
  }
  if (files.some(file => /^src\/engine\/(sim|protocols|lab)\//.test(file)))
    note('runs may have changed, so also run: npm run test:only -- test/compatibility --mode=all')
  return [
    [files.includes('biome.json') ? lint() : lint(files.filter(existsSync)), tests('nearby', testsNear(files))],
    ...wholeTestsOf(await changedContent(files)),
  ]
}

/** The first part also has the checks and the quick tests. */
const all = (text = '1/1') => {
  const [part, partCount] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? []
  const files = part >= 1 && part <= partCount ? slowTestsOfPart(part, partCount) : []
  if (files.length === 0) {
    process.stderr.write(`There is no part "${text}". Name one like this: npm run test:all -- 2/12\n`)
    process.exit(2)
  }
  const checks = part === 1 ? [types, lint(), spelling, deadCode, quick('--mode=all')] : []
  // The names of all files would not fit a command line on Windows.
  return [checks, [slow('--mode=all', ...(partCount === 1 ? ['--project=!quick'] : files))]]
}

/** Groups of steps. The steps of a group run side by side. */
const PLANS = {
  changed: async () => [[build, types], ...(await changed())],
  quick: () => [[build], [types, lint(), quick()]],
  slow: () => [[build], [spelling, deadCode, slow('--project=alone', '--project=slow')]],
  all: part => [[build], ...all(part)],
}

/** `skipWithout` says in a test's `meta` what it lacks. */
const skipsIn = ({ name, assertionResults }) => {
  const lacks = assertionResults.flatMap(({ meta }) => meta?.lacks ?? [])
  const needs = [...new Set(lacks)].join(' or ')
  return lacks.length === 0 ? [] : `skip ${lacks.length} in ${relative('.', name)}, for lack of ${needs}\n`
}

const failuresIn = ({ name, status, assertionResults }) => {
  const file = relative('.', name)
  const failed = assertionResults.filter(test => test.status === 'failed')
  // A file that cannot be loaded has no tests to fail, but it failed.
  if (status === 'failed' && failed.length === 0) return [file]
  return failed.map(({ fullName }) => `${file} > ${fullName.replace(/\s+/g, ' ')}`)
}

const countTests = report => {
  try {
    const { numPassedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'))
    const failures = testResults.flatMap(failuresIn)
    return { passed: numPassedTests, failed: failures.length, failures, skips: testResults.flatMap(skipsIn) }
  } catch {
    return { passed: 0, failed: 1 }
  }
}

const execute = ({ command, live }) =>
  new Promise(resolve => {
    const child = spawn(process.execPath, command, { stdio: live ? 'inherit' : ['ignore', 'pipe', 'pipe'] })
    const chunks = []
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', chunk => chunks.push(chunk))
    child.on('error', error => resolve({ status: 1, output: `${error.message}\n` }))
    child.on('close', status => resolve({ status, output: Buffer.concat(chunks) }))
  })

const run = async step => {
  const began = performance.now()
  if (step.report) {
    // Otherwise a run that dies would be counted from the report of the previous one.
    rmSync(step.report, { force: true })
    process.stdout.write(`     running the ${step.name}\n`)
  }
  const { status, output } = await execute(step)
  const counts = step.report ? countTests(step.report) : { passed: 0, failed: 0 }
  // A failed step counts as at least one failure, so that the last line never looks green when the gate is not. That
  // goes for vitest too, which also fails for an error outside of any test.
  const failed = Math.max(counts.failed, status === 0 ? 0 : 1)
  const seconds = ((performance.now() - began) / 1000).toFixed(1)
  if (failed > 0) process.stdout.write(output)
  process.stdout.write(`${failed > 0 ? 'FAIL' : 'ok  '} ${step.name} (${seconds} s)\n`)
  for (const skip of counts.skips ?? []) process.stdout.write(skip)
  return { name: step.name, passed: counts.passed, failed, failures: counts.failures ?? [] }
}

const [plan, argument] = process.argv.slice(2)
const [first, ...groups] = await PLANS[plan](argument)
const results = await Promise.all(first.map(run))
// What the build costs depends on what it finds in its cache.
const secondsOfBuild = cpuSeconds()
for (const group of groups) results.push(...(await Promise.all(group.map(run))))
if (plan === 'slow' && process.platform === 'linux') note(`${Math.round(cpuSeconds() - secondsOfBuild)} s of CPU time`)

// A build server may keep only the end of the output.
const failures = results.flatMap(result => result.failures)
for (const failure of failures.slice(0, MAX_LISTED_FAILURES)) process.stdout.write(`FAIL ${failure}\n`)
if (failures.length > MAX_LISTED_FAILURES)
  process.stdout.write(`     and ${failures.length - MAX_LISTED_FAILURES} more\n`)

const broken = results.filter(result => result.failed > 0).map(result => result.name)
if (broken.length > 0) process.stdout.write(`the gate is closed by: ${broken.join(', ')}\n`)
const total = count => results.reduce((sum, result) => sum + result[count], 0)
process.stdout.write(`${total('passed')} passed, ${total('failed')} failed\n`)
process.exitCode = broken.length > 0 || total('passed') === 0 ? 1 : 0
