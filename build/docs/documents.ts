import { readFileSync, writeFileSync } from 'node:fs'
import type { Course } from '../../src/course/catalogue/course-content.ts'
import { loadCourseFolder } from '../../src/course/loading/load-course-folder.ts'
import { createLabEvaluator } from '../../src/engine/lab/tasks/lab-evaluator.ts'
import { parseYamlFile } from '../../src/files/yaml-file.ts'
import { conceptIndex } from './concept-index.ts'
import { labsDocument } from './labs-document.ts'
import { syllabus } from './syllabus.ts'

/** What the documents need of a lesson has nothing to do with its runs, so none is made. */
const unproved = { ...createLabEvaluator(), measureFigure: () => 0 }

const PARTLY_GENERATED = [
  ...['labs', 'conditions', 'lessons', 'quizzes', 'panels', 'protocols'].map(name => `reference/${name}`),
  'reference/practice-files',
  'writing/first-lesson',
]

/** The documents that are made from the source. A test says when one of them is out of date. */
export const documents: { readonly [file: string]: (course?: Course) => string } = {
  ...Object.fromEntries(
    PARTLY_GENERATED.map(name => `docs/${name}.md`).map(file => [file, () => labsDocument(readFileSync(file, 'utf8'))]),
  ),
  'docs/reference/syllabus.md': (course = loadCourseFolder('lessons', unproved)) => {
    const concepts = parseYamlFile('docs/concepts.yaml', readFileSync('docs/concepts.yaml', 'utf8'))
    return syllabus(course.index, conceptIndex(concepts, course))
  },
}

/** `npm run docs` */
export const main = (): void => {
  for (const [file, make] of Object.entries(documents)) writeFileSync(file, make())
}
