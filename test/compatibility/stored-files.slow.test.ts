import { describe, expect, it } from 'vitest'
import { sampled } from '../support/course-sample.ts'
import { skipWithout } from '../support/platform.ts'
import { sample } from '../support/sample.ts'
import { RELEASES, readSample, released, samplesOf } from './samples.ts'
import { userOf } from './user.ts'

/** These take longest. Each of their exercises also has a line with a right solution. */
const judgesWrongPython = ([line]) => line.includes('.wrong.py')

/** Of a release outside the sample, the first line of each kind runs, so that every stored format is opened. */
const OPENS_A_FORMAT = [
  /^lesson check course/,
  /^--lessons course exercise/,
  /^--lessons course design/,
  /^design designs\/.* --day calm/,
  /\.right\.ts/,
  /\.right\.py/,
  /\.ipynb/,
]

const linesOf = release => {
  const lines = readSample(released(release), 'stored-files')
  if (sampled.releases(RELEASES).includes(release)) return lines
  const printing = lines.filter(([, { screen }]) => !screen)
  return [...new Set(OPENS_A_FORMAT.map(pattern => printing.find(([line]) => pattern.test(line))))].filter(Boolean)
}

for (const release of new Set(samplesOf('stored-files').map(([, release]) => release)))
  describe(`what ${release} stored`, () => {
    const all = linesOf(release)
    const lines = [...all.filter(one => !judgesWrongPython(one)), ...sample(all.filter(judgesWrongPython), 2)]

    it.each(lines)('netsplit %s', async (line, { progress, input, exit, prints = [], screen = false, needs }) => {
      if (needs) skipWithout(needs)
      const user = userOf(release, progress && [progress])
      const { status, stdout, stderr, opened } = await user.runInProcess(line, input, screen)
      expect(status, stderr).toBe(exit)
      if (screen) expect(opened).toHaveLength(1)
      else expect(exit === 2 ? stderr : stdout + stderr).not.toBe('')
      for (const text of prints) expect(stdout).toContain(text)
    })

    const screens = all.filter(([, { screen }]) => screen)
    it.each(sample(screens, 1, release))('netsplit %s draws a screen', async (line, { progress }) => {
      const terminal = userOf(release, progress && [progress]).open(line)
      await terminal.runUntil(() => terminal.alternate && terminal.screen().trim() !== '')
      terminal.send('\x03')
      expect((await terminal.exited).exitCode).toBe(0)
    })
  })
