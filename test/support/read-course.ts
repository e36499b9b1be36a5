import { createLabEvaluator } from '../../src/course/loading/lab-evaluator.ts'
import type { Course } from '../../src/course/loading/load.ts'
import { type LoadCourseOptions, loadCourseFolder } from '../../src/course/loading/load-course-folder.ts'

/** A course as it is, without the numbers that its prose quotes, which take many runs. */
export const readCourse = (folder: string, surroundings: LoadCourseOptions = {}): Course =>
  loadCourseFolder(folder, { ...createLabEvaluator(), measureFigure: () => 7 }, surroundings)
