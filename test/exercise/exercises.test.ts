import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { allLessons } from '../../src/course/catalogue/course.ts'
import { exerciseFolders, readExercise, readSpecimens } from '../../src/course/exercises/read-exercise.ts'
import { openCompiled } from '../../src/course/loading/load.ts'
import { checkExercise } from '../../src/exercise/check-exercise.ts'
import { prepareWorkspace } from '../../src/exercise/workspace.ts'
import { temporary } from '../e2e/tutor.ts'

const folders = exerciseFolders('lessons')

it.each(folders)('%s passes two right solutions, and fails its starter and four wrong ones', async folder => {
  const exercise = readExercise(folder)
  const specimens = readSpecimens(folder, exercise)
  const wrong = specimens.filter(({ breaks }) => breaks !== null).map(({ file }) => basename(file))
  expect(wrong).toContain('do-nothing.ts')
  expect(wrong.length).toBeGreaterThanOrEqual(4)
  expect(specimens.length).toBeGreaterThan(wrong.length)
  expect(exercise.runs).toBeGreaterThanOrEqual(300)
  expect(allLessons(openCompiled('dist/content').index).map(({ id }) => id)).toContain(exercise.after)
  expect(await checkExercise(folder)).toEqual([])
})

it("the starters and our solutions type-check in a learner's folder, with nothing installed", () => {
  const folder = temporary()
  for (const exercise of folders.map(readExercise)) {
    const { id, files } = exercise
    prepareWorkspace(exercise, folder)
    writeFileSync(join(folder, `${id}.solution.ts`), files.solution.text.replace('./messages', `./${id}.messages`))
  }
  const { stdout, status } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', folder])
  expect([`${stdout}`, status]).toEqual(['', 0])
})
