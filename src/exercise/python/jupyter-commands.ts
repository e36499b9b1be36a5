// Jupyter's cells mix Python with commands for IPython, which begin only where a statement could.

/** `%magic`, `!command`, `?help`, `help?` and `pip install`, or an assignment from one of the first two. */
const COMMAND = /([ \t]*)(?:([\w.]+) *= *[%!]|[%!?]|(?:pip3?|conda) install\b|[\w.*]+\?)(?:.*\\\n)*.*\n?/y

/** A string that is never closed still matches, so that no text is scanned twice. */
const TOKEN = /("""|''')(?:\\[\s\S]|(?!\1)[^\\])*(?:\1)?|(["'])(?:\\[\s\S]|(?!\2)[^\\\n])*\2?|#.*|\\\n|[()[\]{}\n]/g

const endOfStatement = (code: string, start: number): number => {
  let depth = 0
  TOKEN.lastIndex = start
  for (let match = TOKEN.exec(code); match !== null; match = TOKEN.exec(code)) {
    const [token] = match
    if (token === '\n' && depth <= 0) return TOKEN.lastIndex
    if ('([{'.includes(token)) depth += 1
    if (')]}'.includes(token)) depth -= 1
  }
  return code.length
}

/** Every line keeps its number. A variable that a command would have set is `None`. */
export const withoutJupyterCommands = (code: string): string => {
  let result = ''
  for (let start = 0; start < code.length;) {
    COMMAND.lastIndex = start
    const [command, indent, variable] = COMMAND.exec(code) ?? []
    const end = command === undefined ? endOfStatement(code, start) : start + command.length
    result +=
      command === undefined
        ? code.slice(start, end)
        : `${indent}${variable ? `${variable} = None` : 'pass'}${command.replace(/[^\n]+/g, '')}`
    start = end
  }
  return result
}
