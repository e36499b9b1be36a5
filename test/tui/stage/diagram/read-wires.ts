// Reads a diagram as a person would: from its characters alone, by following every line from the box that it leaves.

const STEPS = { left: [-1, 0], right: [1, 0], up: [0, -1], down: [0, 1] }
const OPPOSITE = { left: 'right', right: 'left', up: 'down', down: 'up' }
const LEVEL = '─━╌~═╍-#.=:╳X!'
const UPRIGHT = '│┃╎║╏|'
const ARMS = {
  left: `${LEVEL}╮╯┤┬┴┼┓┛┫┳┻╋╗╝╣╦╩╬+▶▷>`,
  right: `${LEVEL}╭╰├┬┴┼┏┗┣┳┻╋╔╚╠╦╩╬+◀◁<`,
  up: `${UPRIGHT}╰╯├┤┴┼┗┛┣┫┻╋╚╝╠╣╩╬+`,
  down: `${UPRIGHT}╭╮├┤┬┼┏┓┣┫┳╋╔╗╠╣╦╬+`,
}
const KINDS = {
  '─': 'call',
  '━': 'call',
  '-': 'call',
  '#': 'call',
  '╌': 'optional',
  '.': 'optional',
  '~': 'fallback',
  '═': 'job',
  '=': 'job',
  '╍': 'outbox',
  ':': 'outbox',
}
const TROUBLES = { '╳': 'cut', X: 'cut', '!': 'failing' }
const TEXT = / ?(?:(?:optional|fallback|jobs|outbox)(?:, (L\d+))?|(L\d+|\d+\/s)) ?/g

/** The second cell of a wide character is an empty string. */
export const cellsOf = rows =>
  rows.map(row =>
    row
      .replace(/\p{sc=Han}/gu, '$&\0')
      .split('')
      .map(cell => cell.replace('\0', '')),
  )

/** Throws at a line that ends nowhere. `boxes` have an id and a rectangle. */
export const readWires = (rows, boxes) => {
  const cells = cellsOf(rows)
  const texts = cells.map(row => {
    const labels = []
    for (const match of row
      .map(cell => (cell.length === 1 ? cell : '_'))
      .join('')
      .matchAll(TEXT))
      for (let x = match.index; x < match.index + match[0].length; x++) labels[x] = { label: match[1] ?? match[2] }
    return labels
  })
  const boxAt = (x, y) => boxes.find(box => x >= box.x && x < box.x + box.width && y >= box.y && y < box.y + box.height)
  const hasArm = (x, y, arm) =>
    !boxAt(x, y) && (texts[y]?.[x] ? STEPS[arm][1] === 0 : Boolean(cells[y]?.[x]) && ARMS[arm].includes(cells[y][x]))
  const found = []
  const fail = problem => {
    throw new Error([problem, ...rows].join('\n'))
  }
  const follow = (x, y, heading, wire) => {
    const [cell, text] = [cells[y][x], texts[y][x]]
    const kind = text || TROUBLES[cell] ? wire.kind : (KINDS[cell] ?? 'call')
    const next = { ...wire, kind, label: text?.label ?? wire.label, trouble: TROUBLES[cell] ?? wire.trouble }
    if ('◀▶◁▷<>'.includes(cell)) {
      const target = boxAt(x + STEPS[heading][0], y)
      if (!target) fail(`The arrow at ${x}, ${y} points at nothing.`)
      found.push({ ...wire, to: target.id })
      return
    }
    let exits = 0
    for (const [arm, [dx, dy]] of Object.entries(STEPS)) {
      if (arm === OPPOSITE[heading] || !hasArm(x, y, arm)) continue
      const distance = dy === 0 && !boxAt(x + dx, y) && UPRIGHT.includes(cells[y][x + dx] || ' ') ? 2 : 1
      const isJoined = hasArm(x + distance * dx, y + dy, OPPOSITE[arm])
      if (isJoined) follow(x + distance * dx, y + dy, arm, next)
      // Against the direction of a merged wire, a line leads back to another caller.
      if (isJoined || (dy === 0 && boxAt(x + dx, y))) exits++
      else if (cell !== '+') fail(`The line at ${x}, ${y} ends nowhere.`)
    }
    if (exits === 0) fail(`The line at ${x}, ${y} ends nowhere.`)
  }
  for (const { id, x, y, width, height } of boxes)
    for (let row = y; row < y + height; row++)
      for (const [column, heading] of [
        [x - 1, 'left'],
        [x + width, 'right'],
      ])
        if (hasArm(column, row, 'left') && hasArm(column, row, 'right'))
          follow(column, row, heading, { from: id, kind: 'call' })
  return found
}
