// Translates an exercise's messages.d.ts into Python's TypedDicts, for an editor. It understands the types of JSON,
// and anything else becomes Any.

interface Field {
  readonly name: string
  readonly isOptional: boolean
  readonly type: string
}

const SIMPLE_TYPES = new Map([
  ['string', 'str'],
  // TypeScript does not say whether it is an integer, and `float` alone would be rejected as an index.
  ['number', 'int | Any'],
  ['boolean', 'bool'],
  ['null', 'None'],
  ['object', 'dict[str, Any]'],
])

/** Splits at separators outside all brackets. */
const splitAtTopLevel = (text: string, separators: string): string[] => {
  const parts = ['']
  let depth = 0
  for (const character of text) {
    if ('{[(<'.includes(character)) depth++
    if ('}])>'.includes(character)) depth--
    if (depth === 0 && separators.includes(character)) parts.push('')
    else parts[parts.length - 1] += character
  }
  return parts.map(part => part.trim()).filter(part => part !== '')
}

const declarationsOf = (source: string): ReadonlyMap<string, string> =>
  new Map(
    splitAtTopLevel(source.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, ''), ';\n').flatMap(statement => {
      const [, name, type] = /^(?:export )?(?:interface|type) (\w+)\s*=?\s*(.*)$/s.exec(statement) ?? []
      return name && type ? [[name, type]] : []
    }),
  )

const classNameOf = (name: string): string =>
  name.replace(/(?:^|[\W_]+)(\w?)/g, (_, letter: string) => letter.toUpperCase()).replace(/^(?=\d)/, 'Message')

/** Ends the translation of a recursive type. */
const MAX_DEPTH = 8

class Translator {
  readonly definitions = new Map<string, string>()
  readonly #declarations: ReadonlyMap<string, string>

  constructor(source: string) {
    this.#declarations = declarationsOf(source)
  }

  /** Empty unless the type is an object with known fields. */
  fieldsOf(type: string, depth = 0): readonly Field[] {
    return splitAtTopLevel(type, '&').flatMap(part => {
      const declared = this.#declarations.get(part)
      if (declared !== undefined && depth < MAX_DEPTH) return this.fieldsOf(declared, depth + 1)
      return splitAtTopLevel(/^\{(.*)\}$/s.exec(part)?.[1] ?? '', ';,\n').flatMap(member => {
        const [, name, mark, type] = /^(?:readonly )?['"]?([\w .-]+)['"]?(\??):\s*(.*)$/s.exec(member) ?? []
        return name && type ? { name, isOptional: mark === '?', type } : []
      })
    })
  }

  /** `name` is for the TypedDict, if the type needs one. */
  translate(type: string, name: string, depth = 0): string {
    if (depth > MAX_DEPTH) return 'Any'
    const inner = (part: string, suffix: string | number): string => this.translate(part, name + suffix, depth + 1)
    const options = splitAtTopLevel(type, '|')
    if (options.length > 1) return [...new Set(options.map(inner))].join(' | ')
    if (type.endsWith('[]')) return `list[${inner(type.slice(0, -2), 'Item')}]`
    if (/^['"]/.test(type)) return 'str'
    const [, value] = /^Record<string,\s*(.*)>$/s.exec(type) ?? []
    if (value !== undefined) return `dict[str, ${inner(value, 'Value')}]`
    const declared = this.#declarations.get(type)
    if (declared !== undefined) return inner(declared, '')
    const fields = this.fieldsOf(type).map(field => {
      const translated = inner(field.type, classNameOf(field.name))
      return `    "${field.name}": ${field.isOptional ? `NotRequired[${translated}]` : translated},\n`
    })
    if (fields.length === 0) return SIMPLE_TYPES.get(type) ?? 'Any'
    // Unlike a class, this form allows keys such as "from".
    this.definitions.set(name, `TypedDict("${name}", {\n${fields.join('')}})`)
    return name
  }
}

const callSignature = (type: string, body: string, answer: string): string =>
  `    def call(\n        self, to: str, type: ${type}, body: ${body} = ..., timeout: float = 1.0\n    ) -> Coroutine[Any, Any, ${answer}]: ...`

const sendSignature = (type: string, body: string): string =>
  `    def send(self, to: str, type: ${type}, body: ${body} = ...) -> None: ...`

const onSignature = (type: string): string =>
  `    def on(self, type: ${type}) -> Callable[[netsplit.Handler], netsplit.Handler]: ...`

/** The message `get-many` gets the types `GetManyBody` and `GetManyAnswer`. */
export const pythonMessageTypes = (source: string): string => {
  const translator = new Translator(source)
  const messages = translator.fieldsOf('Messages').map(({ name, type }) => {
    const define = (part: string): string => {
      const alias = classNameOf(`${name}-${part}`)
      const partType = translator.fieldsOf(type).find(field => field.name === part)?.type ?? 'unknown'
      const translated = translator.translate(partType, alias)
      if (translated !== alias) translator.definitions.set(alias, translated)
      return alias
    }
    return [`Literal["${name}"]`, define('body'), define('answer')] as const
  })
  const methods = [onSignature, callSignature, sendSignature].flatMap((signature: typeof callSignature) => [
    '',
    ...[...messages, ['str', 'Any', 'Any'] as const].map(
      ([type, body, answer]) => `    @overload\n${signature(type, body, answer)}`,
    ),
  ])
  return [
    '# pyright: reportIncompatibleMethodOverride=false',
    'from collections.abc import Callable, Coroutine',
    'from typing import Any, Literal, NotRequired, Protocol, TypedDict, overload\n',
    'import netsplit\n',
    ...[...translator.definitions].map(([name, definition]) => `${name} = ${definition}`),
    '\n\nclass Machine(netsplit.Machine, Protocol):',
    '    """A netsplit.Machine that knows the messages of this exercise. You may also invent your own."""',
    ...(messages.length === 0 ? [] : methods),
    '',
  ].join('\n')
}
