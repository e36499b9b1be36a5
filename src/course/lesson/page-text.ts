import type { Page } from './page.ts'
import type { ProseBlock } from './prose.ts'

export const textOfStops = ({ stops = [] }: Page): readonly ProseBlock[] => stops.flatMap(({ blocks }) => blocks)

/** All of a page's text, apart from its "More". */
export const textWithStops = (page: Page): readonly ProseBlock[] => [...page.blocks, ...textOfStops(page)]
