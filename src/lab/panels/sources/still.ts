import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { PanelDataSourceFactory } from '../data-source.ts'

/**
 * Creates the data source of a static panel (`kind: still`): lines of text from the lab file, which do not depend on
 * the run. Words that have a colour in the lab or on the page, such as names of nodes, get that colour here too.
 */
export const createStaticTextDataSource: PanelDataSourceFactory<PanelDefinitionOf<'still'>> = ({
  title,
  lines,
  alt,
}) => ({
  picture: (_, { colourOf }) => ({
    title,
    shapes: [
      {
        kind: 'text',
        alt,
        lines: lines.map(line => line.split(/([\p{L}\d]+)/u).map(text => ({ text, tint: colourOf(text) }))),
      },
    ],
  }),
})
