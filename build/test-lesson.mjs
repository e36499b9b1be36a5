// `npm run test:lesson TRACK/NAME` runs the tests that hold one lesson to the rules of the course.
import { existsSync } from 'node:fs'
import { startVitest } from 'vitest/node'

const TEST_FILES = [
  'course/lessons.test',
  'lesson/pages',
  'lesson/tips',
  'lesson/more',
  'workshop-plan',
  'guessing',
  'takeaways/coverage',
]
/** Words in the names of the tests that go through the whole course, and so do not name the lesson. */
const WHOLE_COURSE_TESTS = ['the course', 'every lesson', 'More', 'chance', 'remember']

const [lessonId] = process.argv.slice(2)
if (lessonId === undefined || !existsSync(`lessons/${lessonId}/lesson.md`)) {
  process.stderr.write('Name a lesson below lessons/, for example: npm run test:lesson start/one-click\n')
  process.exit(2)
}
await startVitest('test', TEST_FILES, {
  run: true,
  hideSkippedTests: true,
  testNamePattern: [lessonId, ...WHOLE_COURSE_TESTS].join('|'),
})
