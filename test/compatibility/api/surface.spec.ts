import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { Surface } from './surface.ts'

function surfaceOf(source: string): Surface {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-surface-'))
  const declarations = join(folder, 'index.d.ts')
  writeFileSync(declarations, `${source}\nexport {}`)
  const surface = new Surface([{ name: 'p', declarations }], { strict: true, lib: ['es5'], types: [] })
  rmSync(folder, { recursive: true })
  return surface
}

const cases: [change: string, before: string, after: string, removed: string[]][] = [
  ['a removed export', 'export const a: number', '', ['p a']],
  ['a class exported as a type only', 'export class A {}', 'declare class A {}; export type { A }', ['p A']],
  ['a removed static member', 'export class A { static b: 1 }', 'export class A {}', ['p A .b']],
  ['a member made private', 'export class A { b: 1 }', 'export class A { private b }', ['p type:A .b']],
  [
    'a removed nested option',
    'export function f(o?: { a?: { b: 1 } }): void',
    'export function f(o?: { a?: {} }): void',
    ['p f (0) .a .b'],
  ],
  ['a removed string value', "export type A = 'x' | 'y'", "export type A = 'x'", ['p type:A "y"']],
  [
    'a member moved to a base type',
    'export interface A { b: 1 }',
    'interface B { b: 1 }; export type A = B & { c: 1 }',
    [],
  ],
]

for (const [change, before, after, removed] of cases) {
  test(`${removed.length > 0 ? 'reports' : 'accepts'} ${change}`, () => {
    const current = surfaceOf(after)
    assert.deepEqual(
      surfaceOf(before)
        .paths()
        .filter((path) => !current.has(path)),
      removed,
    )
  })
}
