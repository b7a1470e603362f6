import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { followGuide } from '../../scripts/docs/follow-guide.ts'
import { updateIncludes, withoutIncludes } from '../../scripts/docs/includes.ts'

const MARKER = /<!--\s*(include|excerpt)\b/
const COPIED_EXAMPLE = /^tar .*\/(examples\/[\w-]+)/m

const root = join(import.meta.dirname, '../..')
const generated = ['**/{node_modules,dist,test-results}', '**/{package-lock.json,crds.ts}']

/** The content of each source file, by its path. */
function filesOf(directory: string): Record<string, string> {
  const files = globSync('**/{*.*[a-z],Dockerfile}', { cwd: directory, exclude: ['README.md', ...generated] })
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(directory, file), 'utf8')]))
}

const guides = globSync('*.md', { cwd: join(root, 'docs/guides') }).map((name) => ({
  name,
  markdown: readFileSync(join(root, 'docs/guides', name), 'utf8'),
}))
const withCode = globSync('docs/{guides,client}/*.md', { cwd: root })
  .map((name) => ({ name, markdown: readFileSync(join(root, name), 'utf8') }))
  .filter(({ markdown }) => MARKER.test(markdown))
const withProject = guides.flatMap(({ name, markdown }) => {
  const example = COPIED_EXAMPLE.exec(markdown)?.[1]
  return example === undefined ? [] : [{ name, example }]
})

test('finds guides that include code, and guides that copy an example', () => {
  expect(withCode).not.toEqual([])
  expect(withProject).not.toEqual([])
})

describe.each(withCode)('$name', ({ markdown }) => {
  test('shows the current code of its example (update it with `pnpm generate guides`)', () => {
    expect(markdown).toBe(updateIncludes(markdown, root))
  })

  test('has no malformed marker, whose code would never be updated', () => {
    expect(withoutIncludes(markdown)).not.toMatch(MARKER)
  })
})

test.each(withProject)('$name copies or shows every file of $example', ({ name, example }) => {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-guide-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  followGuide(name, directory)
  expect(filesOf(directory)).toEqual(filesOf(join(root, example)))
})

test('an excerpt that matches no statement is an error', () => {
  const markdown = '<!-- excerpt: examples/controller/main.ts no such text -->\n<!-- end -->'
  expect(() => updateIncludes(markdown, root)).toThrow('examples/controller/main.ts has "no such text"')
})
