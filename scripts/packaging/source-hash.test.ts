import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { sourceHash } from './source-hash.ts'

const SOURCES = { 'index.ts': 'a\n', 'lib/clock.ts': 'b\n' }

function hashOf(files: Readonly<Record<string, string>>): string {
  const directory = mkdtempSync(join(tmpdir(), 'source-hash-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, file)), { recursive: true })
    writeFileSync(join(directory, file), text)
  }
  return sourceHash(directory)
}

it.each([
  ['an edit', { ...SOURCES, 'lib/clock.ts': 'c\n' }],
  ['a rename', { 'index.ts': 'a\n', 'lib/time.ts': 'b\n' }],
])('changes with %s', (_, files) => {
  expect(hashOf(files)).not.toBe(hashOf(SOURCES))
})

it.each([
  ['tests', { ...SOURCES, 'lib/clock.slow.test.ts': 'c\n', 'lib/test-support.ts': 'd\n' }],
  ['line endings', { ...SOURCES, 'index.ts': 'a\r\n' }],
])('ignores %s', (_, files) => {
  expect(hashOf(files)).toBe(hashOf(SOURCES))
})
