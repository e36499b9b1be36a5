import type { Knob, Lab } from '../../lab/definition/lab.ts'
import { screenLetterOf, scriptLetterOf } from '../../lab/definition/screen-letter.ts'
import { possibleFindingsOf } from '../../lab/run/possible-findings.ts'
import { commandMenuItemsFor } from '../../lab/session/command-menu.ts'
import type { LabSession } from '../../lab/session/session.ts'
import { FINDING_PHRASES } from '../../lab/story/default-sentences.ts'
import { type KeyAction, keyActionOf } from '../keymap.ts'
import { type ListItem, numbered } from '../prose/list.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { SandboxState } from './sandbox-state.ts'

export const switchesInSandbox = ({ lab, settings }: Pick<LabSession, 'lab' | 'settings'>): readonly Knob[] =>
  lab.knobs.filter(({ key, name, inSandbox }) => key !== null && settings[name] !== inSandbox)

export const labItemsOf = ({ lab, settings }: LabSession): readonly ListItem[] =>
  [
    ...lab.keys.map(({ letter, label }) => ({ key: letter, label })),
    ...switchesInSandbox({ lab, settings }).map(({ key, name, label, values }) => ({
      key: key!,
      label: `${label} [${values.find(value => value.name === settings[name])?.label}]`,
    })),
  ].map(({ key, label }) => ({ key: screenLetterOf(lab, key), label: sanitizeLine(label) }))

/** A lab's own letter wins over a tool of the sandbox, which is then left to the list of all actions. */
export const isLetterOfLab = (lab: Lab, typed: string): boolean => scriptLetterOf(lab, typed) !== undefined

export interface SandboxMenuItem extends ListItem {
  readonly action?: KeyAction | undefined
}

const TOOLS = [
  { key: '&', label: 'what if? Change one thing' },
  { key: 'l', label: 'only causes and effects' },
  { key: '%', label: 'repeat it 1,000 times' },
  { key: '*', label: 'find a run that goes wrong' },
  { key: 'y', label: 'share this run' },
  { key: '!', label: 'start again' },
]

const toolItemsOf = (lab: Lab): readonly SandboxMenuItem[] =>
  TOOLS.map(({ key, label }) => ({
    key: isLetterOfLab(lab, key) ? undefined : key,
    label,
    action: keyActionOf(key, ['lab', 'sandbox']),
  }))

/** Null if no menu is open. */
export const menuItemsOf = ({ mode, selection, run: { session } }: SandboxState): readonly SandboxMenuItem[] | null => {
  if (mode.kind === 'actions')
    return [{ label: 'pick a machine or a link' }, ...labItemsOf(session), ...toolItemsOf(session.lab)]
  if (mode.kind === 'finding-menu') return numbered(possibleFindingsOf(session).map(name => FINDING_PHRASES[name]))
  if (mode.kind !== 'normal' || selection === null) return null
  return numbered(commandMenuItemsFor(session, selection).map(({ label }) => label))
}
