import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { PanelDataSourceFactory } from '../data-source.ts'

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
