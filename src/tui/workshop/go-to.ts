import { allLessons } from '../../course/catalogue/course.ts'
import type { Updated } from '../app/message.ts'
import { type Model, opened, type Shown, withShown } from '../app/model.ts'
import type { Pressed } from '../keymap.ts'
import { withWorkshop } from './workshop.ts'

export const openGoTo = (model: Model): Model =>
  opened(withWorkshop(model, { sign: null, typed: '' }), { kind: 'go-to', typed: '' })

/** Opens a place such as 2.5, which is page 5 of the second lesson. */
const goTo = (model: Model, typed: string): Updated => {
  const lessons = allLessons(model.course)
  const [number = 0, page = 1] = typed.split('.').filter(Boolean).map(Number)
  const lesson = lessons[number - 1]
  if (lesson !== undefined && page >= 1 && page <= lesson.pages)
    return [{ ...model, screens: [model.screens[0]] }, [{ type: 'open-lesson', id: lesson.id, page }]]
  const notice = lesson
    ? `Lesson ${number} has pages 1 to ${lesson.pages}.`
    : 'Begin with the number of a lesson from the list.'
  return [{ ...openGoTo(model), notice }, []]
}

export const goToKey = (model: Model, screen: Shown<'go-to'>, { id, action }: Pressed): Updated => {
  if (action === 'next') return goTo(model, screen.typed)
  const typed = action === 'previous' ? screen.typed.slice(0, -1) : screen.typed + id.replace(/^(space|,)$/, '.')
  return [/^(\d\d?(\.\d?\d?)?)?$/.test(typed) ? withShown(model, { ...screen, typed }) : model, []]
}
