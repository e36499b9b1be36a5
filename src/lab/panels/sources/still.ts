import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { PanelDataSourceFactory } from '../data-source.ts'

/**
 * For a panel of `kind: still`: a still picture, drawn as text in the lab file. Words are coloured by
 * `PanelPageContext.colourOf`, so that a node's name looks as it does in other panels.
 */
export const createStillPictureDataSource: PanelDataSourceFactory<PanelDefinitionOf<'still'>> = ({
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
