import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { PanelDataSourceFactory } from '../data-source.ts'

/**
 * Creates the data source of a panel of fixed text, which lab files call `kind: still`. Each word gets the colour, if
 * any, that `PanelPageContext.colourOf` gives it, so that a node's name looks as it does elsewhere.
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
