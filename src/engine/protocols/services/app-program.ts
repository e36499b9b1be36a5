// An app server's steps, linked so that a job needs no stack: each step knows its list and the step that waits for it.
import type { AppStep } from './app-options.ts'

export interface Instruction {
  readonly id: string
  readonly step: AppStep
  readonly index: number
}

export interface Program {
  readonly byId: ReadonlyMap<string, Instruction>
  readonly lists: ReadonlyMap<string, readonly Instruction[]>
  /** By list: the step on this server that goes on when the list has ended. A job ends with any other list. */
  readonly owners: ReadonlyMap<string, Instruction>
}

export const isGroup = (step: AppStep): boolean => step.do === 'sequence' || step.do === 'parallel'

const link = (steps: readonly AppStep[]): Program => {
  const byId = new Map<string, Instruction>()
  const lists = new Map<string, Instruction[]>()
  const owners = new Map<string, Instruction>()
  for (const step of steps) {
    const list = lists.get(step.request) ?? []
    const instruction = { id: step.id ?? `${step.request}/${list.length}`, step, index: list.length }
    lists.set(step.request, [...list, instruction])
    byId.set(instruction.id, instruction)
    if (step.otherwise !== undefined) owners.set(step.otherwise, instruction)
    if (step.steps !== undefined && isGroup(step)) owners.set(step.steps, instruction)
  }
  return { byId, lists, owners }
}

const programs = new WeakMap<readonly AppStep[], Program>()

export const programOf = (steps: readonly AppStep[]): Program => {
  const known = programs.get(steps)
  if (known !== undefined) return known
  const program = link(steps)
  programs.set(steps, program)
  return program
}
