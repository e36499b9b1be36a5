import { createLabEvaluator } from '../../src/course/loading/lab-evaluator.ts'
import type { Course } from '../../src/course/loading/load.ts'
import { type LoadCourseOptions, loadCourseFolder } from '../../src/course/loading/load-course-folder.ts'

/** Every figure in the prose becomes 7, because measuring the real ones takes many runs. */
export const readCourse = (folder: string, surroundings: LoadCourseOptions = {}): Course =>
  loadCourseFolder(folder, { ...createLabEvaluator(), measureFigure: () => 7 }, surroundings)
