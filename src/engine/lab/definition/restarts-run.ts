import type { Knob } from './lab.ts'

export const restartsRunWhenPressed = (knob: Knob): boolean => !knob.canChangeDuringRun || knob.forcesRestartOnKeyPress
