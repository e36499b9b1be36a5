import { basename } from 'node:path'
import { expect, it } from 'vitest'
import { allLessons } from '../../src/course/catalogue/course.ts'
import {
  exerciseDefinitionFolders,
  readExercise,
  readJudgeTestSolutions,
} from '../../src/course/exercises/read-exercise.ts'
import { openCompiledCourse } from '../../src/course/loading/load.ts'
import { findExerciseProblems } from '../../src/exercise/exercise-problems.ts'
import { DEFAULT_JUDGE_SEED } from '../../src/exercise/judge/verdict.ts'

const folders = exerciseDefinitionFolders('lessons')

// The stages of the Raft project have their right and wrong solutions in raft/.
it.each(folders.filter(folder => readExercise(folder).project === undefined))(
  '%s passes two right solutions, and fails its starter and four wrong ones, each in five runs',
  async folder => {
    const exercise = readExercise(folder)
    const specimens = readJudgeTestSolutions(folder, exercise)
    const wrong = specimens.filter(({ breaks }) => breaks !== null).map(({ file }) => basename(file))
    expect(wrong).toContain('do-nothing.ts')
    expect(wrong.length).toBeGreaterThanOrEqual(4)
    expect(specimens.length).toBeGreaterThan(wrong.length)
    expect(exercise.runs).toBeGreaterThanOrEqual(300)
    expect(allLessons(openCompiledCourse('dist/content').index).map(({ id }) => id)).toContain(exercise.after)
    expect(await findExerciseProblems(folder, DEFAULT_JUDGE_SEED, 5)).toEqual([])
  },
)
