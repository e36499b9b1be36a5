import { readFileSync } from 'node:fs'

/** The README's two ways to install, as lines for `sh`. They take the repository's address from the variable `URL`. */
export const readmeInstalls = (): { readonly npx: string; readonly global: string } => {
  const lines = readFileSync('README.md', 'utf8').match(/^np[mx] .*git\+URL.*$/gm) ?? []
  const [npx, global] = lines.map(line => line.replace('git+URL', '"git+$URL"'))
  if (!npx || !global || lines.length > 2) throw new Error(`the README has ${lines.length} install lines instead of 2`)
  return { npx, global }
}
