import { contentFolder } from './course/loading/content-folder.ts'
import { openCompiled } from './course/loading/load.ts'
import { capabilitiesOfProcess } from './tui/terminal/capabilities.ts'
import { openTutor } from './tutor/tutor.ts'

/** Opens the tutor for `netsplit` without arguments. False without a terminal to draw on, about which the command line has a word to say. */
export const openHome = (): boolean => {
  const capabilities = capabilitiesOfProcess()
  if (capabilities.interactive) void openTutor(openCompiled(contentFolder), capabilities, { kind: 'home' })
  return capabilities.interactive
}
