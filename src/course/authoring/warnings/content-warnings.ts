// This file finds likely mistakes in content. A warning does not change the exit code of `lesson check`.

import { parseDocument, visit } from 'yaml'
import { type DefinitionPath, LabError } from '../../../engine/lab/definition/lab-error.ts'
import type { LabDefinition } from '../../../engine/lab/definition/lab-schema.ts'
import { parseKnobsAndScript } from '../../../engine/lab/language/script-text.ts'
import { resolveLabWithBuiltIns } from '../../../engine/lab/tasks/lab-evaluator.ts'
import { ContentError } from '../../../files/content-error.ts'
import type { GlossaryEntry } from '../../glossary/glossary.ts'
import { LOOSE_CLAIM_PLACEHOLDER } from '../../lesson/claim-placeholders.ts'
import { splitFrontMatter } from '../../lesson/front-matter.ts'
import { describeBrokenGlossaryLinks } from '../../lesson/glossary-links.ts'
import type { Lesson } from '../../lesson/lesson.ts'
import type { LabFile, LessonFiles } from '../../lesson/lesson-files.ts'
import { describeRawMarkdown, markdownSlipWarnings } from '../../lesson/markdown-slips.ts'
import type { Page } from '../../lesson/page.ts'
import { isFullWidthPage } from '../../lesson/to-remember-page.ts'
import { parseAndMigrateLabYaml } from '../../loading/load-lab.ts'
import { archivedBaseWarnings } from '../../migrations/notices.ts'
import { misjudgedAttemptWarnings, missingRequestWarnings } from '../check-what-ifs.ts'
import { emptyTextWarnings } from './empty-texts.ts'
import { findMismatchByRunning } from './mismatch-warning.ts'
import { whyMomentIsMissing } from './missing-moment.ts'
import { conditionNamesIn, factLabelsIn, runtimeNameReferencesIn } from './name-references.ts'
import { whyPagesQuestionCanBeCut } from './question-position.ts'
import { slowDiskWarnings } from './slow-disk-warnings.ts'
import { ttlPanelWarnings } from './ttl-panel-warnings.ts'
import { findUnknownNames } from './unknown-names.ts'
import { unknownNodeWarnings } from './unknown-nodes.ts'
import { unmetPrerequisiteWarnings } from './unmet-prerequisites.ts'
import { wordingSlipWarnings } from './wording-slips.ts'
import { wrongAttemptWarnings } from './wrong-attempt-warnings.ts'

const warning = (at: ConstructorParameters<typeof ContentError>[0], sentence: string): ContentError =>
  new ContentError(at, `warning: ${sentence}`)

const ignoredMeasureWarnings = ({ claims = [] }: LabDefinition): readonly LabError[] =>
  claims.flatMap(({ orders, measure }, index) =>
    orders && measure !== undefined
      ? new LabError(
          ['claims', index, 'measure'],
          'a claim with "orders" ignores "measure"; give the measure a claim of its own.',
        )
      : [],
  )

/** The first entry for a page applies, and one without `on` is for every page. */
const shadowedPeopleWarnings = ({ handsOn }: LabDefinition): readonly LabError[] =>
  (handsOn?.people ?? []).flatMap(({ on }, index, entries) => {
    const earlier = entries.slice(0, index)
    const warn = (problem: string): LabError => new LabError(['handsOn', 'people', index], problem)
    if (earlier.some(entry => entry.on === undefined))
      return warn('an earlier entry has no "on", so this one never applies; put the entry without "on" last.')
    const page = on?.find(id => earlier.some(entry => entry.on?.includes(id)))
    return page
      ? warn(`an earlier entry is for the page ${page} too, and only the first applies; join their keys.`)
      : []
  })

/** Can be slow, because it simulates the lab. With `lesson`, the names in the pages' settings are checked too. */
export const labWarnings = (
  definition: LabDefinition,
  labFile: LabFile,
  lesson?: { readonly pages: readonly Page[]; readonly markdownPath: string },
): readonly ContentError[] => {
  const lab = resolveLabWithBuiltIns(definition)
  const { yaml, migration } = parseAndMigrateLabYaml(labFile)
  // A lab inherits more than its own runs bring up. `baseFileWarnings` checks the rest.
  const isInherited = (path: DefinitionPath): boolean => yaml.locate(path).inheritedBy !== undefined
  // Skip the names in a migrated lab's `cards`. The migration generates those, so the author cannot correct them.
  const inLab = runtimeNameReferencesIn(lab).filter(
    ({ kind, path }) => (kind !== 'card' || migration === undefined) && !isInherited(path),
  )
  const inPages =
    lesson?.pages.flatMap(({ startScript, jumpToCondition, stops = [], line }) =>
      [{ when: startScript ?? '', line }, { when: jumpToCondition ?? '', line }, ...stops].flatMap(setting =>
        [
          ...factLabelsIn(setting.when, lab).map(name => ({ kind: 'fact' as const, name })),
          ...conditionNamesIn(setting.when, lab),
        ].map(reference => ({ ...reference, path: [], at: { file: lesson.markdownPath, line: setting.line } })),
      ),
    ) ?? []
  const references = [...inLab.map(reference => ({ ...reference, at: yaml.locate(reference.path) })), ...inPages]
  const parsedStartScripts = (lesson?.pages ?? []).flatMap(({ startScript }) =>
    startScript ? parseKnobsAndScript(startScript, lab.names) : [],
  )
  const unknownNames = findUnknownNames(lab, references, parsedStartScripts)
  const isSkipped = (path: DefinitionPath): boolean =>
    isInherited(path) || unknownNames.some(name => path.every((step, at) => step === name.path[at]))
  const emptyTexts = migration === undefined ? emptyTextWarnings(lab, parsedStartScripts, isSkipped) : []
  const mismatch = findMismatchByRunning(lab, parsedStartScripts)
  return [
    ...archivedBaseWarnings(labFile),
    ...(labFile.retired && !definition.retiredIds
      ? [
          warning(
            { file: labFile.retired.file },
            'this file is ignored; it needs "goals:" or "predictions:", and a lab in the current format',
          ),
        ]
      : []),
    ...(mismatch ? [warning(mismatch.place, mismatch.sentence)] : []),
    ...[
      ...unknownNodeWarnings(lab),
      ...unmetPrerequisiteWarnings(lab),
      ...slowDiskWarnings(lab),
      ...ttlPanelWarnings(lab),
      ...ignoredMeasureWarnings(definition),
      ...shadowedPeopleWarnings(definition),
      ...wrongAttemptWarnings(lab, lesson?.pages ?? []),
      ...wordingSlipWarnings(definition),
      ...emptyTexts,
    ].map(({ path, message }) => warning(yaml.locate(path), message)),
    ...unknownNames.map(({ at, message }) => warning(at, message)),
  ]
}

const pageWarnings = (page: Page, file: string, glossary: readonly GlossaryEntry[]): readonly ContentError[] => [
  ...(page.overriddenSettings ?? []).map(({ name, line }) =>
    warning({ file, line }, `this page sets "${name}:" again below, so this line has no effect; remove one of them`),
  ),
  ...(page.settingsWithIgnoredValue ?? []).map(({ name, line }) =>
    warning({ file, line }, `the text after "${name}:" is ignored; remove it, or move it below the page's settings`),
  ),
  ...(page.task.kind === 'questions' || isFullWidthPage(page) ? (page.stops ?? []) : []).map(({ line }) =>
    warning({ file, line }, 'this page plays no run, so nobody sees this stop; move it to a page that does'),
  ),
  ...describeBrokenGlossaryLinks(page.more, glossary).map(message => warning({ file, line: page.line }, message)),
]

interface TypedPlaceholder {
  readonly typed: string
  readonly line: number
}

/** Skips the YAML's comments. */
const findPlaceholdersInYaml = (text: string, claimIds: readonly string[]): readonly TypedPlaceholder[] => {
  const found: TypedPlaceholder[] = []
  visit(parseDocument(text), {
    Scalar: (_, { range }) => {
      const [start = 0, end = 0] = range ?? []
      for (const { 0: typed, 1: name = '', index } of text.slice(start, end).matchAll(LOOSE_CLAIM_PLACEHOLDER))
        if (claimIds.includes(name.toLowerCase()))
          found.push({ typed: typed.replace(/\s+/g, ' '), line: text.slice(0, start + index).split('\n').length })
    },
  })
  return found
}

/** In a lesson's YAML, the learner would see a placeholder's braces instead of a number. */
const placeholderWarnings = (
  { lesson, lab, quiz, puzzle }: LessonFiles,
  claimIds: readonly string[],
): readonly ContentError[] => {
  const { bodyLine } = splitFrontMatter(lesson)
  const frontMatter = { ...lesson, text: lesson.text.split('\n', bodyLine - 1).join('\n') }
  const problem = 'is replaced by a number only on the pages of lesson.md; move it to a page, or remove it'
  return [frontMatter, lab, quiz, ...(puzzle ? [puzzle] : [])].flatMap(({ file, text }) =>
    findPlaceholdersInYaml(text, claimIds).map(({ typed, line }) => warning({ file, line }, `${typed} ${problem}`)),
  )
}

/** Can be slow, because it simulates the labs. */
export const lessonWarnings = (
  { pages, lab, puzzle }: Lesson,
  files: LessonFiles,
  glossary: readonly GlossaryEntry[],
): readonly ContentError[] => {
  const { file } = files.lesson
  const claimIds = [...(lab.claims ?? []), ...(puzzle?.claims ?? [])].map(({ id }) => id)
  const resolvedLab = resolveLabWithBuiltIns(lab)
  return [
    ...pages.flatMap(page => pageWarnings(page, file, glossary)),
    ...pages.flatMap(page =>
      [describeRawMarkdown(page.title), whyMomentIsMissing(page, resolvedLab), whyPagesQuestionCanBeCut(page)].flatMap(
        reason => (reason ? warning({ file, line: page.line }, reason) : []),
      ),
    ),
    ...labWarnings(lab, files.lab, { pages, markdownPath: file }),
    ...(puzzle && files.puzzle ? labWarnings(puzzle, files.puzzle) : []),
    ...placeholderWarnings(files, claimIds),
    ...markdownSlipWarnings(files.lesson),
  ]
}

/** Only for a lesson without errors, because it plays the questions. */
export const resultWarnings = (lesson: Lesson, files: LessonFiles): readonly ContentError[] =>
  (['lab', 'puzzle'] as const).flatMap(name => {
    const [definition, file] = [lesson[name], files[name]]
    if (!definition || !file) return []
    const lab = resolveLabWithBuiltIns(definition)
    return [...missingRequestWarnings(lesson, lab), ...misjudgedAttemptWarnings(lesson, lab)].map(({ path, message }) =>
      warning(parseAndMigrateLabYaml(file).yaml.locate(path), message),
    )
  })
