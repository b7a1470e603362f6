// An apply throws without `fieldManager`. This check also covers the inline code that no test runs.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { manualPaths } from '../../scripts/packaging/manual.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const read = (file: string): string => readFileSync(join(root, file), 'utf8')

/** The text from the bracket at `start` to the one that closes it. */
function bracketed(code: string, start: number): string {
  let depth = 0
  for (let end = start; end < code.length; end++) {
    if ('({'.includes(code[end]!)) depth++
    if (')}'.includes(code[end]!) && --depth === 0) return code.slice(start, end + 1)
  }
  return code.slice(start)
}

/** Returns the server-side apply calls that do not set `fieldManager`, either directly or through a constant. */
function unnamedApplies(code: string): string[] {
  const named = [...code.matchAll(/const (\w+) = (?=\{)/g)]
    .filter((match) => bracketed(code, match.index + match[0].length).includes('fieldManager'))
    .map(([, name]) => name)
  const hasManager = new RegExp(`\\b(${['fieldManager', ...named].join('|')})\\b`)
  return [...code.matchAll(/(\.apply|\.patch|await diffManifests)(?=\([^)])/g)]
    .map(({ 0: callee, index }) => callee + bracketed(code, index + callee.length))
    .filter((call) => (!call.startsWith('.patch') || call.includes("'apply'")) && !hasManager.test(call))
}

/** Returns a page's code blocks and inline code, without the lines that an upgrade step removes. */
function codeOf(markdown: string): string[] {
  const code = markdown.match(/```.*?```|`[^`]+`/gs) ?? []
  return code.map((block) => (block.startsWith('```diff') ? block.replaceAll(/^- .*/gm, '') : block))
}

test.each([
  ['kube.apply(a, { force: true })', 1],
  ["pods.patch('a', b, 'apply')", 1],
  ["kube.apply(f(a)); kube.apply(b, { fieldManager: 'b' })", 1],
  ["const options = { fieldManager: 'a' }; kube.apply(a)", 1],
  ["const options = { fieldManager: 'a' }; kube.apply(f(a), { ...options })", 0],
  ['kube.apply()', 0],
])('%s has %i applies without a fieldManager', (code, count) => {
  expect(unnamedApplies(code)).toHaveLength(count)
})

test('every apply in the manual names its fieldManager', () => {
  const pages = [...manualPaths({ root, readme: 'README.md' }).keys()]
  const calls = pages.flatMap((page) =>
    codeOf(read(page))
      .flatMap(unnamedApplies)
      .map((call) => `${page}: ${call}`),
  )
  expect(calls).toEqual([])
})

test("every apply in a doc comment's example names its fieldManager", () => {
  const calls = globSync('packages/*/src/**/*.ts', { cwd: root }).flatMap((file) =>
    (read(file).match(/\* ```ts\n.*?```/gs) ?? []).flatMap(unnamedApplies).map((call) => `${file}: ${call}`),
  )
  expect(calls).toEqual([])
})
