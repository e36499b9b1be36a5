import { defineCommand } from '../command.ts'
import { requireScreen } from '../context.ts'
import { currentLessonId, requireKnown, trackAndLessonIds } from '../names.ts'
import { word } from '../options.ts'

export const quizCommand = defineCommand({
  command: 'quiz [topic]',
  describe: 'Answer questions outside the lessons',
  positionals: { topic: word('A track, a lesson, or runs for fresh runs without end; everything if not given') },
  examples: [
    ['$0 quiz fallacies', 'the eight fallacies, one by one'],
    ['$0 quiz runs', 'about fresh runs, without end'],
  ],
  complete: trackAndLessonIds,
  handler: async (args, context) => {
    const course = await context.course()
    const topic = args.topic === undefined ? null : currentLessonId(args.topic, course)
    const { topicIds } = await import('../../course/quiz/quiz-topic.ts')
    if (topic !== null) requireKnown('topic', topic, topicIds(course.index), 'netsplit list')
    requireScreen('quiz', context)
    await context.showTutor({ kind: 'quiz', topic })
  },
})
