import { createLaboratory } from '../../src/course/loading/laboratory.ts'
import type { Course } from '../../src/course/loading/load.ts'
import { parseCourse, type Surroundings } from '../../src/course/loading/parse-course.ts'

/** A course as it is, without the numbers that its prose quotes. They take many runs, which `lessons.test.ts` makes. */
export const readCourse = (folder: string, surroundings: Surroundings = {}): Course =>
  parseCourse(folder, { ...createLaboratory(), quote: () => 7 }, surroundings)
