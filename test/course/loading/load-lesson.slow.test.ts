import { describe, expect, test } from 'vitest'
import { parseTiny, refusal, type TinyLesson, tinyLesson } from '../tiny-lesson.ts'

/** The refusal of the tiny lesson with one text of one file replaced. */
const refused = (file: keyof TinyLesson, from: string, to: string): string => {
  expect(tinyLesson[file]).toContain(from)
  return refusal(() => parseTiny({ [file]: tinyLesson[file].replace(from, () => to) }))
}

describe('a lesson', () => {
  test('is its front matter, pages, lab and quiz', () => {
    const lesson = parseTiny()
    expect(lesson).toMatchObject({ id: 'trial/tiny', track: 'trial', title: 'A tiny lesson' })
    expect(lesson.pages.map(({ title, task, line }) => [title, task, line])).toEqual([
      ['Two machines', { kind: 'read' }, 11],
      ['What will she hear?', { kind: 'predict', prediction: 'answer' }, 16],
      ['What did she hear?', { kind: 'answer', prediction: 'answer' }, 21],
      ['An answer', { kind: 'goal', goals: ['done'] }, 27],
    ])
    expect(lesson.pages[0]).toMatchObject({
      offeredKeys: ['w'],
      showList: ['map', 'story'],
      startScript: null,
      jumpToCondition: null,
      more: [],
    })
    expect(lesson.pages[2]?.jumpToCondition).toBe('alice.write ok')
    expect(lesson.pages[3]?.startScript).toBe('i=on w@100')
    expect(lesson.lab.id).toBe('trial/tiny')
    expect(lesson.quiz).toHaveLength(1)
  })

  test('quotes the numbers that its claims measured', () => {
    expect(parseTiny().pages[0]?.blocks).toEqual([
      {
        kind: 'paragraph',
        text: [
          { text: 'They ' },
          { text: 'lose', style: 'term', term: 'message-loss' },
          { text: ' a message in 3 of 3 runs.' },
        ],
      },
    ])
  })

  test('keeps the "More" section separate from the body of its page', () => {
    const page = parseTiny({ lesson: `${tinyLesson.lesson}\n### More\n\nMuch more.\n` }).pages.at(-1)
    expect(page?.blocks).toHaveLength(1)
    expect(page?.more).toEqual([{ kind: 'paragraph', text: [{ text: 'Much more.' }] }])
  })

  test('may have been written on Windows', () => {
    const windows = tinyLesson.lesson.replaceAll('\n', '\r\n')
    expect(parseTiny({ lesson: windows }).pages).toEqual(parseTiny().pages)
  })
})

describe('front matter', () => {
  test('is refused if it is missing or never ends', () => {
    expect(refused('lesson', '---\nid', 'id')).toMatch(
      /^lesson\.md:1: the front matter is missing; begin the file with/,
    )
    expect(refused('lesson', "1984' }]\n---", "1984' }]")).toMatch(/front matter is missing/)
  })

  test('is refused if it is invalid YAML, with the position in the whole file', () => {
    expect(refused('lesson', 'minutes: 5', 'minutes: [5')).toMatch(/^lesson\.md:5:1: this is not valid YAML: /)
  })

  test('is refused for an unknown, a missing, a mistyped or a duplicate key', () => {
    expect(refused('lesson', 'minutes: 5', 'minutes: 5\nauthor: me')).toBe(
      'lesson.md:5:1: this file has no key "author"; a newer netsplit may know it, but this one has id, title, question, tie, otherNames, minutes, about, recap, teaches, ideas, core, workshop, moves, supplementary, fallacy, fact, remedy, sources.',
    )
    expect(refused('lesson', 'recap: ', 'recp: ')).toBe(
      'lesson.md:6:1: this file has no key "recp"; did you mean "recap"?',
    )
    expect(refused('lesson', 'minutes: 5\n', '')).toBe('lesson.md:2:1: minutes must be a number; add it')
    expect(refused('lesson', 'minutes: 5', 'minutes: five')).toMatch(
      /^lesson\.md:4:1: minutes must be a number; write it in digits, without quotes$/,
    )
    expect(refused('lesson', 'minutes: 5', 'minutes: 5\nminutes: 6')).toMatch(
      /^lesson\.md:5:\d+: this is not valid YAML: map keys must be unique$/,
    )
  })

  test('is refused if its id differs from the folder', () => {
    expect(refused('lesson', 'id: trial/tiny', 'id: trial/other')).toBe(
      'lesson.md:2:1: the id is "trial/other" but the folder says "trial/tiny"; make them the same',
    )
  })
})

describe('pages', () => {
  test.each([
    [
      'text before the first page',
      '\n## Two',
      'Hello.\n\n## Two',
      /^lesson\.md:10: a lesson begins with the title of its first page/,
    ],
    ['a page without a title', '## Two machines', '## ', /^lesson\.md:11: this page has no title/],
    ['an unknown setting', 'keys: w', 'kes: w', /^lesson\.md:12: a page has no setting "kes"; did you mean "keys"\?/],
    [
      'two tasks on a page',
      'keys: w',
      'goal: done\npredict: answer',
      /^lesson\.md:12: a page has one task, not goal and/,
    ],
    [
      'a task that names nothing',
      'goal: done',
      'goal:',
      /^lesson\.md:28: "goal:" must be followed by the id of a goal/,
    ],
    ['a view that there is not', 'keys: w', 'show: mop', /^lesson\.md:12: "mop" cannot be shown; did you mean "map"\?/],
    [
      'a prediction that the lab has not',
      'predict: answer',
      'predict: anser',
      /^lesson\.md:16: the lab has no prediction "anser"; it has answer$/,
    ],
    [
      'a goal that the lab has not',
      'goal: done',
      'goal: don',
      /^lesson\.md:27: the lab has no goal "don"; it has done$/,
    ],
    [
      'a start that the lab does not know',
      'start: i=on w@100',
      'start: i=on v@100',
      /^lesson\.md:29: .*"v" is not a key of this lab/,
    ],
    [
      'a moment that cannot be read',
      'at: alice.write ok',
      'at: alicia.write ok',
      /^lesson\.md:23: .*there is no node "alicia"/,
    ],
    ['an unknown card set', 'keys: w', 'show: cards=logs', /^lesson\.md:11: the lab has no card set "logs"/],
    ['an unknown chart', 'keys: w', 'show: bars chart=load', /^lesson\.md:11: the lab has no chart "load"/],
    ['a key that the lab has not', 'keys: w', 'keys: v', /^lesson\.md:11: the lab has no key "v"; it has w, i$/],
    [
      'a prediction that is not answered',
      'answer: answer\n',
      '',
      /^lesson\.md:21: the page with "predict: answer" must be followed by the one with "answer: answer"/,
    ],
    [
      'an answer to nothing',
      'predict: answer\n',
      '',
      /^lesson\.md:20: the page with "predict: answer" must be followed by the one with "answer: answer"/,
    ],
    [
      'a link out',
      'glossary:message-loss',
      'https://example.org',
      /^lesson\.md:14: the link "lose" goes to https:\/\/example\.org; link to glossary:entry/,
    ],
    ['HTML', 'Get one.', '<b>Get one.</b>', /^lesson\.md:\d+: html is not part of a lesson's Markdown/],
    ['a picture', 'Get one.', '![x](y.png)', /^lesson\.md:\d+: image is not part of a lesson's Markdown/],
    ['a list in a list', 'Get one.', '- a\n  - b', /^lesson\.md:\d+: lists cannot be nested/],
  ])('%s is refused with its line', (_, from, to, sentence) => {
    expect(refused('lesson', from, to)).toMatch(sentence)
  })

  test('a lesson without any is refused', () => {
    const [matter = ''] = tinyLesson.lesson.split('## Two')
    expect(refusal(() => parseTiny({ lesson: matter }))).toMatch(
      /^lesson\.md:10: a lesson begins with the title of its first page/,
    )
  })
})

describe('a placeholder for a measured number', () => {
  test.each([
    [
      'that names an unknown claim',
      'lossy.hits',
      'lossless.hits',
      /^lesson\.md:14: the lab has no claim "lossless"; it has lossy$/,
    ],
    [
      'that names an unknown figure of a claim',
      'lossy.hits',
      'lossy.tries',
      /^lesson\.md:14: a claim has no figure "tries"; it has value, hits,/,
    ],
    [
      'whose figure was not measured',
      'lossy.hits',
      'lossy.value',
      /^lesson\.md:14: the claim lossy measures no value; give it a measure$/,
    ],
  ])('%s is refused', (_, from, to, sentence) => {
    expect(refused('lesson', from, to)).toMatch(sentence)
  })

  test('of a claim that does not hold is refused with what was found, and a seed', () => {
    expect(refused('lab', 'loss=1', 'loss=0')).toMatch(
      /^lesson\.md:14: the claim lossy does not hold: expected always, and it held in 0 of 3 runs, not for seed 1: alice#1 \(write x\) ended ok, not alice\.write unknown\.$/,
    )
  })
})

describe('lab.yaml', () => {
  test.each([
    ['invalid YAML', 'untilMs: 2000', 'untilMs: [2000', /^lab\.yaml:\d+:\d+: this is not valid YAML: /],
    [
      'an unknown key',
      'untilMs: 2000',
      'untilMs: 2000\npace: 3',
      /^lab\.yaml:4:1: this file has no key "pace"; a newer netsplit may know it, but this one has title, about, extends, nodes, .*, claims\.$/,
    ],
    [
      'an unknown key deep within',
      'say: An answer, when',
      'say: An answer, whn: 1, when',
      /^lab\.yaml:\d+:\d+: goals\.0 has no key "whn"; did you mean "when"\?$/,
    ],
    ['a bare comma', 'do: w@100 }', 'do: cut(n1,alice) }', /^lab\.yaml:9:\d+: "alice\)" is a key without .* quotes/],
    ['a missing key', 'untilMs: 2000\n', '', /^lab\.yaml:1:1: untilMs must be a number; add it$/],
    [
      'several missing keys',
      'untilMs: 2000\n',
      'untilMs: 2000\npanels: { tries: { kind: attempts } }\n',
      /: panels\.tries\.title must be a string; add it, along with "caller", "server"$/,
    ],
    [
      'a wrong number of tips',
      'tips: [a, b, c]',
      'tips: [a, b]',
      /^lab\.yaml:14:\d+: goals\.0\.tips: a goal has three tips, each stronger than the one before$/,
    ],
    [
      'an unknown protocol',
      'protocol: server',
      'protocol: sever',
      /^lab\.yaml:2:\d+: there is no protocol "sever"; did you mean "server"\?/,
    ],
    ['an unknown option', 'deduplicate: true', 'dedupe: true', /^lab\.yaml:5:\d+: .*server has no option "dedupe"/],
    ['a command that cannot be read', 'solution: w@100', 'solution: w@soon', /^lab\.yaml:14:\d+: /],
    ['a condition that cannot be read', 'when: alice.write ok', 'when: alise.write ok', /^lab\.yaml:14:\d+: .*"alise"/],
  ])('with %s is refused with its place', (_, from, to, sentence) => {
    expect(refused('lab', from, to)).toMatch(sentence)
  })
})

describe('quiz.yaml', () => {
  test.each([
    [
      'two right options',
      'why: It is not. }\n      - { say: neither',
      'why: It is., right: true }\n      - { say: neither',
      /^quiz\.yaml:\d+:\d+: items\.0\.options: exactly one option must be right, but 2 are$/,
    ],
    [
      'an option without its why',
      ', why: It is not. }\n      - { say: neither',
      ' }\n      - { say: neither',
      /^quiz\.yaml:7:\d+: items\.0\.options\.1\.why must be a string; add it$/,
    ],
    [
      'an unknown kind',
      'kind: single',
      'kind: simple',
      /^quiz\.yaml:3:5: items\.0\.kind must be one of single, multiple, order, estimate, line, run, case$/,
    ],
  ])('with %s is refused with its place', (_, from, to, sentence) => {
    expect(refused('quiz', from, to)).toMatch(sentence)
  })

  test('that asks for a run which the lab does not have is refused', () => {
    const quiz = 'items:\n  - { id: run, kind: run, prediction: anser }\n'
    expect(refusal(() => parseTiny({ quiz }))).toMatch(
      /^quiz\.yaml:2:\d+: the lab has no prediction "anser"; it has answer$/,
    )
    expect(parseTiny({ quiz: quiz.replace('anser', 'answer') }).quiz).toMatchObject([{ kind: 'run' }])
  })

  test('that names a misconception nobody has explained is refused with the similar ones', () => {
    expect(refused('quiz', 'why: It is not. }', 'why: It is not., misconception: retry-is-harmful }')).toBe(
      'quiz.yaml:7:39: there is no misconception "retry-is-harmful"; use one of misconceptions.yaml or add it there (similar: retry-is-harmless, late-is-harmless)',
    )
    expect(refused('lab', 'why: n1 is up.,', 'why: n1 is up., misconceptions: [late],')).toMatch(
      /^lab\.yaml:\d+:\d+: there is no misconception "late"/,
    )
  })

  test('with two items of one id is refused', () => {
    const again = tinyLesson.quiz.slice(tinyLesson.quiz.indexOf('  - id'))
    expect(refusal(() => parseTiny({ quiz: tinyLesson.quiz + again }))).toBe(
      'quiz.yaml:9:5: two items have the id "one"; rename one',
    )
  })
})

describe('control sequences', () => {
  test.each([
    ['an escape character written as \\e', '"\\e[31mred"'],
    ['a control character written by its code', '"\\x9b31mred"'],
    ['a right-to-left override', '"\\u202ered"'],
  ])('%s in a YAML string is refused, and not echoed', (_, text) => {
    const sentence = refused('quiz', 'Which?', text)
    expect(sentence).toMatch(/^quiz\.yaml:4:5: this text has a control character in it/)
    // biome-ignore lint/suspicious/noControlCharactersInRegex: looking for them is the point.
    expect(sentence).not.toMatch(/[\u0000-\u001f\u007f-\u009f\u202e]/)
  })

  test('a YAML alias, which could expand without bound, is refused', () => {
    expect(refused('quiz', 'items:', 'a: &a [x]\nb: [*a, *a]\nitems:')).toMatch(
      /^quiz\.yaml:2:5: an alias \(\*name\) is not allowed here; write the value out, or put quotes around text that begins with \*$/,
    )
  })
})

test.each([
  ['one form of a union', 'keys: { w: write(alice x) }', 'keys: { w: { do: write(alice x), lable: w } }', 'label'],
  [
    'a map with fixed keys',
    'untilMs:',
    'workloads: { a: { clients: [alice], ratePerS: 1, keys: [x], mix: { reed: 1 } } }\nuntilMs:',
    'read',
  ],
])('suggests the nearest key in %s', (_, from, to, key) => {
  expect(refusal(() => parseTiny({ lab: tinyLesson.lab.replace(from, to) }))).toContain(`did you mean "${key}"?`)
})

test('takes the last of a page setting that is given twice, and keeps both out of the prose', () => {
  const [page] = parseTiny({ lesson: tinyLesson.lesson.replace('keys: w', 'keys: i\nkeys: w') }).pages
  expect(page).toMatchObject({ offeredKeys: ['w'], blocks: parseTiny().pages[0]?.blocks })
})
