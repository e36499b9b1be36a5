import { bundledCourse } from './bundled-course.ts'
import { readCourse } from './read-course.ts'

export const shopCourse = readCourse('test/shop-course', { bundled: bundledCourse })
