import { folderWith } from '../cli/folder-with.ts'
import { tinyLesson } from './tiny-lesson.ts'

/** A folder with a course of one lesson, `trial/tiny`, which has this text. */
export const tinyCourseFolder = (lesson: string, otherFiles: Record<string, string> = {}): string =>
  folderWith({
    'course.yaml': 'tracks: [{ id: trial, title: Trial, lessons: [tiny] }]',
    'trial/tiny/lesson.md': lesson,
    'trial/tiny/lab.yaml': tinyLesson.lab,
    'trial/tiny/quiz.yaml': tinyLesson.quiz,
    ...otherFiles,
  })
