import { Document, isMap, isScalar, visit } from 'yaml'

/** Steps and parts on one line each, some with a comment above or beside them. */
const byHand = (file, options) => {
  const document = new Document(file, { aliasDuplicateObjects: false })
  let count = 0
  visit(document, {
    Seq: (_, list) => {
      list.flow = list.items.every(isScalar)
    },
    Map: (key, map, ancestors) => {
      map.flow = ancestors.length > 1 && JSON.stringify(map).split('{').length === 2
      if (typeof key !== 'number' || ++count % 3 === 0) return
      if (map.flow && count % 3 === 1) map.comment = ` beside ${count}`
      else map.commentBefore = ` above ${count}`
    },
    Pair: (_, { key, value }, ancestors) => {
      if (String(key).endsWith('Ms') && value.value >= 1000) value.value = `${value.value / 1000}s`
      if (isMap(value) && ancestors.length === 2) key.spaceBefore = true
    },
  })
  return document.toString({ lineWidth: 0, ...options })
}

export const STYLES = {
  'by hand': file => `# Ours\n${byHand(file).replaceAll('[ ', '[').replaceAll(' ]', ']')}`,
  'four spaces, no padding': file => byHand(file, { indent: 4, flowCollectionPadding: false }),
  'blocks only': file => new Document(file, { aliasDuplicateObjects: false }).toString({ indentSeq: false }),
  'flow, folded': file => new Document(file, { flow: true, aliasDuplicateObjects: false }).toString(),
  Windows: file => `\ufeff${byHand(file).replaceAll('\n', '\r\n').trimEnd()}`,
  'from a chat': file => `\`\`\`yaml\n${byHand(file).replaceAll(': ', ':\u00a0')}\`\`\`\n`,
  JSON: file => JSON.stringify(file, null, 2),
  'wide dashes': file =>
    STYLES['blocks only'](file).replace(/^( *)(- )?/gm, (_, indent, dash) => indent + indent + (dash ? '-   ' : '')),
  tabs: file => byHand(file).replaceAll(' # beside', '\t# beside').replaceAll(', ', ',\t'),
  'JSON on one line': file => `\ufeff${JSON.stringify(file)}`,
}
