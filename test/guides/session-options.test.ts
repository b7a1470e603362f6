// Checks the manual's table of session options against the code.
import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { FreshReadSession } from '../../packages/client/src/index.ts'
import { readTable } from '../../scripts/packaging/markdown.ts'

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const rows = readTable(read('docs/client/session-options.md'), ['Option', 'Default'])
const codeOf = (cell = '') => cell.slice(1, -1)

it('lists every option', () => {
  const [declaration] = /^export interface SessionOptions .*?^}/ms.exec(read('packages/client/src/session/options.ts'))!
  expect(new Set(rows.map(([name]) => codeOf(name)))).toEqual(new Set(declaration.match(/(?<=^  readonly )\w+/gm)))
})

it.each(rows.filter(([, value]) => value!.startsWith('`')))(
  '%s is %s, and with resilient: %s',
  (name, plain, changed) => {
    for (const resilient of [false, true]) {
      const expected = runInNewContext(codeOf(resilient && changed !== 'Same' ? changed : plain))
      expect(new FreshReadSession({ resilient }).options).toHaveProperty(codeOf(name), expected)
    }
  },
)

it('names every request option under "For one request"', () => {
  const [declaration] = /^export interface RequestOptions .*?^}/ms.exec(read('packages/client/src/session/options.ts'))!
  const [, section] = read('docs/client/session-options.md').split('## For one request')
  for (const name of declaration.match(/(?<=^  readonly )\w+/gm)!) expect(section).toMatch(new RegExp(`\`${name}\\b`))
})
