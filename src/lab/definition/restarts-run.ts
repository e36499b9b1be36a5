import type { Knob } from './lab.ts'

/** Pressing a knob's key starts a new run if the knob cannot change in mid-run, or if the lab asks for a restart. */
export const restartsRunWhenPressed = (knob: Knob): boolean => !knob.canChangeDuringRun || knob.forcesRestartOnKeyPress
