import { Text } from 'ink'
import { createContext, type ReactNode, useContext } from 'react'
import { createTheme, type Style, type Theme, tonesOfStyle } from '../theme.ts'

export const ThemeContext = createContext<Theme>(createTheme({ colour: false, unicode: true }))
export const useTheme = (): Theme => useContext(ThemeContext)

interface InkTextProps {
  readonly color?: string
  readonly bold?: boolean
  readonly dimColor?: boolean
  readonly underline?: boolean
}

const COLOURS: { readonly [tone: string]: string } = {
  ok: 'green',
  unknown: 'yellow',
  bad: 'red',
  accent: 'cyan',
  key: 'cyan',
  message: 'blueBright',
  highlight: 'ansi256(136)',
  cyan: 'cyan',
  magenta: 'magenta',
  blue: 'blueBright',
}
const BOLD_TONES = ['title', 'strong', 'fresh', 'highlight']

const inkTextPropsOf = (style: Style, isColourEnabled: boolean): InkTextProps => {
  const tones = tonesOfStyle(style)
  const color = tones.map(tone => COLOURS[tone]).findLast(candidate => candidate !== undefined)
  // Without colour, text that would be coloured is bold, so that it still stands out.
  const bold = tones.some(tone => BOLD_TONES.includes(tone)) || (!isColourEnabled && color !== undefined)
  return {
    ...(isColourEnabled && color !== undefined ? { color } : {}),
    ...(!isColourEnabled && tones.includes('highlight') ? { underline: true } : {}),
    ...(bold ? { bold } : {}),
    ...(tones.includes('dim') ? { dimColor: true } : {}),
  }
}

/** Text in one style, converted to ASCII if the terminal lacks Unicode. */
export const StyledText = ({
  style = 'plain',
  children,
}: {
  readonly style?: Style
  readonly children: string
}): ReactNode => {
  const theme = useTheme()
  return <Text {...inkTextPropsOf(style, theme.colour)}>{theme.text(children)}</Text>
}
