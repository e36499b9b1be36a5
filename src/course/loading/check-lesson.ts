import type { Claim, Lab } from '../../lab/definition/lab.ts'
import { LabError } from '../../lab/definition/lab-error.ts'
import { puzzleErrors } from '../../lab/tasks/check-puzzle.ts'
import type { ClaimResult } from '../../lab/tasks/claim.ts'
import { goalErrors } from '../../lab/tasks/goal.ts'
import { predictionErrors } from '../../lab/tasks/prediction.ts'
import { CLAIM_COUNT_REFERENCE, LOOSE_CLAIM_REFERENCE } from '../lesson/claim-reference.ts'
import { coreOf } from '../lesson/core.ts'
import { excerptOf } from '../lesson/excerpt.ts'
import { goalShortcutErrors } from '../lesson/goal-shortcuts.ts'
import type { Lesson } from '../lesson/lesson.ts'
import type { LessonFiles } from '../lesson/lesson-files.ts'
import { mainPath } from '../lesson/main-path.ts'
import type { Page } from '../lesson/page.ts'
import { blockTexts } from '../lesson/prose.ts'
import { isMigratedLesson } from '../migrations/detect-format.ts'
import { removedFeatureErrors } from '../migrations/notices.ts'
import { ContentError, catchContentError } from './content-error.ts'
import { type CachingLabRunner, labOf } from './lab-runner.ts'
import { readLab } from './load-lab.ts'
import { loadLesson } from './load-lesson.ts'

/** The outcome of checking a lesson, or another `CoursePart`. It passed if `errors` is empty. */
export interface LessonCheckResult {
  /**
   * Null if the lesson cannot be loaded, in which case the load error is the only entry in `errors`, or if what was
   * checked is not a lesson.
   */
  readonly lesson: Lesson | null
  readonly errors: readonly ContentError[]
}

/** The constraints that the user interface puts on a lesson. */
export interface ScreenRules {
  /** Keys with a fixed meaning in every lab, which no lab may bind. */
  readonly reserved: readonly string[]
  /** Finds the pages on which something does not fit the screen. */
  readonly crowded: (
    lesson: Lesson,
    lab: Lab,
  ) => readonly { readonly page: Page; readonly problem: string; readonly line?: number | undefined }[]
}

/**
 * Loads a lesson and returns the errors in it. It simulates all goals, predictions and claims and the puzzle, which can
 * be slow, and checks that the pages fit the screen.
 */
export const checkLesson = (files: LessonFiles, labRunner: CachingLabRunner, rules: ScreenRules): LessonCheckResult => {
  const { reserved, crowded } = rules
  const lesson = catchContentError(() => loadLesson(files, labRunner))
  if (lesson instanceof ContentError) return { lesson: null, errors: [lesson] }
  const lab = labOf(lesson.lab)
  const { yaml } = readLab(files.lab)
  const labErrors = [
    ...reservedKeyErrors(lab, reserved),
    ...duplicateOptionErrors(lab),
    ...unusedTaskErrors(lesson, lab),
    ...lab.goals.flatMap(goal => goalErrors(lab, goal)),
    ...goalShortcutErrors(lesson.pages, lab),
    ...lab.predictions.flatMap(prediction => predictionErrors(lab, prediction)),
    ...lab.claims.flatMap((claim, index) => claimErrors(labRunner.prove(lab, claim), claim, index)),
  ]
  return {
    lesson,
    errors: [
      ...removedFeatureErrors(files.lab.file, lesson.lab),
      ...pageErrors(lesson, files),
      ...mistypedClaimErrors(lesson, lab, files.lesson.file),
      ...uncountedClaimErrors(files.lesson, lab),
      // A migrated lesson was written for another layout, and its format has no way to adapt to this one.
      ...(isMigratedLesson(lesson) ? [] : crowded(withScenes(lesson), lab)).map(
        ({ page, problem, line = page.line }) => new ContentError({ file: files.lesson.file, line }, problem),
      ),
      ...labErrors.map(({ path, message }) => new ContentError(yaml.locate(path), message)),
      ...checkPuzzle(lesson, files, labRunner, rules),
    ],
  }
}

/**
 * Adds to each page the `scene` sentence that it gets in a short workshop. Checking only this longer version is enough,
 * because a page that fits with the sentence also fits without it.
 */
const withScenes = (lesson: Lesson): Lesson => {
  const { pages } = excerptOf(lesson, coreOf(lesson))
  return {
    ...lesson,
    pages: lesson.pages.map(page => ({ ...page, blocks: (pages.find(({ id }) => id === page.id) ?? page).blocks })),
  }
}

const checkPuzzle = (
  { puzzle, pages }: Lesson,
  files: LessonFiles,
  { prove }: CachingLabRunner,
  { reserved }: ScreenRules,
): readonly ContentError[] => {
  if (puzzle === undefined || files.puzzle === undefined) return []
  const lab = labOf(puzzle)
  const { yaml } = readLab(files.puzzle)
  return [
    ...reservedKeyErrors(lab, reserved),
    ...puzzleErrors(lab, mainPath(pages).at(-1)?.keys ?? []),
    ...lab.claims.flatMap((claim, index) => claimErrors(prove(lab, claim), claim, index)),
  ].map(({ path, message }) => new ContentError(yaml.locate(path), message))
}

const claimErrors = ({ holds, sentence }: ClaimResult, claim: Claim, index: number): readonly LabError[] =>
  holds ? [] : [new LabError(['claims', index], `${sentence} Correct the claim ${claim.id}, or the lab.`)]

const reservedKeyErrors = ({ keys, knobs }: Lab, reservedKeys: readonly string[]): readonly LabError[] =>
  [
    ...keys.map(({ letter }) => ({ letter, path: ['keys', letter] })),
    ...knobs.map(({ name, key }) => ({ letter: key ?? '', path: ['knobs', name, 'key'] })),
  ]
    .filter(({ letter }) => reservedKeys.includes(letter))
    .map(
      ({ letter, path }) =>
        new LabError(path, `the key ${letter} means the same in every lesson, so a lab cannot use it; choose another.`),
    )

/** Option ids must be unique, because progress is stored under them. */
const duplicateOptionErrors = ({ predictions }: Lab): readonly LabError[] =>
  predictions.flatMap(({ options }, at) =>
    duplicateIndexes(options, ({ id }) => id).map(
      index =>
        new LabError(
          ['predictions', at, 'options', index, 'say'],
          'an earlier option has the same text or id; change one of them.',
        ),
    ),
  )

/** The indexes of the items that have the same id as an earlier one. */
const duplicateIndexes = <T>(list: readonly T[], idOf: (item: T) => string): readonly number[] => {
  const ids = list.map(idOf)
  return ids.flatMap((id, index) => (ids.indexOf(id) < index ? index : []))
}

/** The ids of the goals that a page sets, or of the prediction that it asks for. */
const taskIdsOf = ({ task }: Page): readonly string[] =>
  task.kind === 'goal' ? task.goals : task.kind === 'predict' ? [task.prediction] : []

/** Goals and predictions that no learner would ever see. */
const unusedTaskErrors = (lesson: Lesson, lab: Lab): readonly LabError[] => {
  const usedIds = new Set(lesson.pages.flatMap(taskIdsOf))
  const isQuizzed = (id: string): boolean => lesson.quiz.some(item => item.kind === 'run' && item.prediction === id)
  return [
    ...lab.goals.flatMap(({ id }, index) =>
      usedIds.has(id)
        ? []
        : new LabError(['goals', index], `no page sets the goal ${id}; write "goal: ${id}" below the title of one.`),
    ),
    ...lab.predictions.flatMap(({ id }, index) =>
      usedIds.has(id) || isQuizzed(id)
        ? []
        : new LabError(
            ['predictions', index],
            `no page asks for the prediction ${id}; write "predict: ${id}" below the title of one.`,
          ),
    ),
  ]
}

/**
 * Reports double braces that name a claim but were not replaced by its number, which the learner would see as typed.
 */
const mistypedClaimErrors = ({ pages }: Lesson, { claims }: Lab, file: string): readonly ContentError[] =>
  pages.flatMap(({ blocks, more, line }) => {
    const inlines = [...blocks, ...more].flatMap(blockTexts).flat()
    const prose = inlines.map(({ text, style }) => (style === 'code' ? ' ' : text)).join('')
    return [...prose.matchAll(LOOSE_CLAIM_REFERENCE)].flatMap(([typed, name = '']) => {
      const claim = claims.find(({ id }) => id === name.toLowerCase())
      const remedy = `write it in lower case and without spaces, as in {{${claim?.id}.value}}`
      return claim ? [new ContentError({ file, line }, `${typed} is not replaced by a number; ${remedy}`)] : []
    })
  })

/**
 * Reports a reference such as `{{CLAIM.percent}}` to the number or share of runs that met a claim's `expect`, if the
 * claim has no `expect`. The lesson would show a meaningless 0.
 */
const uncountedClaimErrors = ({ file, text }: LessonFiles['lesson'], { claims }: Lab): readonly ContentError[] =>
  text
    .split('\n')
    .flatMap((line, index) =>
      [...line.matchAll(CLAIM_COUNT_REFERENCE)]
        .filter(([, id]) => claims.some(claim => claim.id === id && claim.expect === null && claim.orders === null))
        .map(
          ([, id, figure]) =>
            new ContentError({ file, line: index + 1 }, `the claim ${id} has no ${figure}; give it an "expect"`),
        ),
    )

const pageErrors = ({ pages }: Lesson, { lesson, quiz }: LessonFiles): readonly ContentError[] => [
  ...duplicateIndexes(pages, ({ id }) => id).map(
    index =>
      new ContentError(
        { file: lesson.file, line: pages[index]?.line },
        'an earlier page has the same title; change one of them',
      ),
  ),
  ...(pages.some(({ task }) => task.kind === 'questions')
    ? []
    : [
        new ContentError(
          { file: quiz.file, line: 1 },
          'no page asks these questions; write "questions:" below the title of one',
        ),
      ]),
]
