import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { writeFiles } from '../project.ts'
import { codeOf } from './test-code.ts'

function normalize(source: string, imported = ''): string {
  const folder = mkdtempSync(join(tmpdir(), 'test-code-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFiles(folder, { 'a.test.ts': source, 'b.test.ts': imported })
  return codeOf(join(folder, 'a.test.ts'))
}

it.each([
  ['nested titles', "describe('a', () => it('b', run))", "describe('c', () => it(`d ${name}`, run))"],
  ['a title after modifiers', "test.skipIf(old).each([1])('a', run)", "test.skipIf(old).each([1])('b', run)"],
  ['formatting and comments', "it('a', run)", "// Why.\nit(\n  'a',\n  run,\n)"],
  ['a relative import path', "import { a } from './a.ts'", "import { a } from '../lib/a.ts'"],
])('ignores a change to %s', (_, before, after) => {
  expect(normalize(after)).toBe(normalize(before))
})

it.each([
  ['an assertion', "it('a', () => expect(n).toBe(1n))", "it('a', () => expect(n).toBe(2n))"],
  ['a regular expression', 'check(/a/)', 'check(/b/)'],
  ['a property named start', 'check({ start: 1 })', 'check({ start: 2 })'],
  ['a table', "it.each(['a'])('%s', run)", "it.each(['b'])('%s', run)"],
  ['a modifier', "it('a', run)", "it.skip('a', run)"],
  ['a skip condition', "it.skipIf(false)('a', run)", "it.skipIf(true)('a', run)"],
  ['a fixture name', "test.override('a', run)", "test.override('b', run)"],
  ["another function's argument", "check('a', run)", "check('b', run)"],
  ['an imported package', "import { a } from 'a'", "import { a } from 'b'"],
  ['a side-effect import', "import './a.ts'", "import './b.ts'"],
  ['a dynamic import', "await import('./a.ts')", "await import('./b.ts')"],
])('detects a change to %s', (_, before, after) => {
  expect(normalize(after)).not.toBe(normalize(before))
})

it('detects a change to the test environment', () => {
  // The directive is assembled here, or vitest would apply it to this file.
  const directive = ['// @vitest', 'environment'].join('-')
  expect(normalize(`${directive} jsdom`)).not.toBe(normalize(`${directive} node`))
})

it.each(["import './b.test.ts'", "await import('./b.test.ts')"])('compares the tests behind %s', (source) => {
  const before = normalize(source, "it('a', run)")
  expect(normalize(source, "it('b', run)")).toBe(before)
  expect(normalize(source, "it('a', other)")).not.toBe(before)
})
