import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { run } from './program.ts'
import { launch, temporary } from './tutor.ts'

it('a lesson of one’s own is begun, opened, and changed while it is open', async () => {
  const folder = temporary()
  const begun = run(['--lessons', folder, 'lesson', 'new', 'first-steps'], temporary())
  expect(begun).toMatchObject({ code: 0, err: '' })
  const file = (name: string): string => join(folder, 'my-lessons', 'first-steps', name)
  /** Saves as many editors do: the new file takes the place of the old one. */
  const change = (name: string, from: string, to: string): void => {
    const text = readFileSync(file(name), 'utf8')
    expect(text).toContain(from)
    writeFileSync(
      file(`.${name}.new`),
      text.replace(from, () => to),
    )
    renameSync(file(`.${name}.new`), file(name))
  }

  const terminal = launch({ args: ['--lessons', '.', 'learn', 'my-lessons/first-steps'], cwd: folder })
  await terminal.runUntil('Bob pays too little')
  terminal.send('w')
  await terminal.runUntil('Alice makes it $3')
  change('lesson.md', 'Alice raises the price of a', 'Alice doubles the price of a')
  await terminal.runUntil('Alice doubles the price')
  // Only words have changed, so the run is as it was.
  expect(terminal.screen()).toContain('Alice makes it $3')

  change('lab.yaml', 'label: raise the price', 'lable: raise the price')
  await terminal.runUntil(/my-lessons\/first-steps\/lab\.yaml:\d+:\d+: keys\.w has no key "lable"/)
  expect(terminal.screen()).toContain('w raise the price')

  change('lab.yaml', 'lable: raise the price', 'label: double the price')
  await terminal.runUntil('w double the price')
  expect(terminal.screen()).not.toContain('lab.yaml')
  terminal.send('q')
  expect((await terminal.exited).exitCode).toBe(0)
})
