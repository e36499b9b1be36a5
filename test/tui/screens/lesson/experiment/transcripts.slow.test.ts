import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { bundledCourse } from '../../../../support/bundled-course.ts'
import { sample } from '../../../../support/sample.ts'
import { rewriteTranscript } from './transcript.ts'

// After a change, run this file with --mode=all -u, and read the diff as a learner would read the screen.

it.each(readdirSync('test/tui/screens/lesson/experiment/golden'))(
  'the experiments of %s say what they did',
  async name => {
    const text = readFileSync(`test/tui/screens/lesson/experiment/golden/${name}`, 'utf8')
    const rewritten = rewriteTranscript(bundledCourse, text, commands =>
      sample(commands, name === 'rules.txt' ? 5 : 1, name),
    )
    await expect(rewritten).toMatchFileSnapshot(`golden/${name}`)
  },
)
