import { openCompiledCourse } from '../../src/course/loading/load.ts'

/** The course as it ships. `global-setup.ts` builds it before every run. */
export const bundledCourse = openCompiledCourse('dist/content')
