const form =
  (row: (process: string, type: string, f: string, value: string) => string, separator = '\n') =>
  (entries: readonly string[]): string =>
    entries
      .map(entry => {
        const [process = '', type = '', f = '', ...value] = entry.split(' ')
        return row(process, type, f, value.join(' ') || 'nil')
      })
      .join(separator)

const lines = (prefix: string) => form((process, type, f, value) => `${prefix}${process}\t:${type}\t:${f}\t${value}`)
const json = (edn: string) =>
  edn
    .replace(/:([\w-]+)/g, '"$1"')
    .replaceAll('nil', 'null')
    .replaceAll(' ', ',')
const object = (process: string, type: string, f: string, value: string) =>
  `{"process":${json(process)},"type":"${type}","f":"${f}","value":${json(value)}}`

/** Entries like `0 invoke write 1` in each of Jepsen's forms, one on each line. */
export const forms = {
  edn: form((process, type, f, value) => `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`),
  json: (entries: readonly string[]) => `[${form(object, ',\n')(entries)}]`,
  jsonLines: form(object),
  txt: lines(''),
  oldLog: lines('INFO  jepsen.util - '),
  log: lines('2026-01-05 09:00:00,100{GMT}\tINFO\t[jepsen worker 0] jepsen.print: '),
  console: lines('INFO [2026-01-05 09:00:00,100] jepsen worker 0 - jepsen.util '),
  colouredCiLog: lines('[09:00:00] \u001b[34mINFO jepsen worker 0 - jepsen.print\u001b[0m '),
}

/** The two entries of an operation that succeeded. */
export const done = (f: string, asked: string, answered = asked, process = '0') => [
  `${process} invoke ${f} ${asked}`,
  `${process} ok ${f} ${answered}`,
]

const upTo = (length: number) => Array.from({ length }, (_, at) => at)

/**
 * Sequential histories whose state grows with every operation. Unless `valid`, the final read misses the first write.
 */
export const longHistories = {
  'set additions': (count: number, valid: boolean) =>
    forms.edn([
      ...upTo(count).flatMap(at => done('add', `${at}`)),
      ...done(
        'read',
        'nil',
        `#{${upTo(count)
          .slice(valid ? 0 : 1)
          .join(' ')}}`,
        '1',
      ),
    ]),
  transactions: (count: number, valid: boolean) =>
    forms.edn([
      ...upTo(count).flatMap(at =>
        done('txn', `[[:w ${at + 1} 7] [:r ${at} nil]]`, `[[:w ${at + 1} 7] [:r ${at} ${at === 0 ? 'nil' : 7}]]`),
      ),
      ...done('txn', '[[:r 1 nil]]', `[[:r 1 ${valid ? 7 : 'nil'}]]`, '1'),
    ]),
}
