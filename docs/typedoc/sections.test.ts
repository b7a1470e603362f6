import { deepEqual } from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { type Export, exportsOf } from './sections.ts'

const folder = mkdtempSync(join(tmpdir(), 'sections-'))
after(() => rmSync(folder, { recursive: true }))

function parse(...lines: string[]): Export[] {
  writeFileSync(join(folder, 'index.ts'), lines.join('\n'))
  return exportsOf(join(folder, 'index.ts'))
}

test('an export belongs to the last section above it', () => {
  const exports = parse(
    "export { a } from './a.ts'",
    '// Pods: logs and exec.',
    "export { b } from './b.ts'",
    '// an ordinary comment',
    "export { c } from './c.ts'",
    '// Cache.',
    "export { d } from './d.ts'",
    '// Pods.',
    "export { e } from './e.ts'",
  )
  const pods = { title: 'Pods', description: 'logs and exec.' }
  deepEqual(
    exports.map(({ section }) => section),
    [undefined, pods, pods, { title: 'Cache', description: undefined }, pods],
  )
})

test('`export *` is expanded, and an alias has its exported name', () => {
  writeFileSync(join(folder, 'all.ts'), 'export class A {}\nconst hidden = 1')
  const exports = parse("export type * from './all.ts'", "export { type B, c as d } from './b.ts'")
  deepEqual(
    exports.map(({ name }) => name),
    ['A', 'B', 'd'],
  )
})
