import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { followGuide } from './follow-guide.ts'
import { updateIncludes } from './includes.ts'

const root = join(import.meta.dirname, '..')
const generated = ['**/{node_modules,dist,test-results}', '**/{package-lock.json,crds.ts}']

/** The content of each source file, by its path. */
function filesOf(directory: string): Record<string, string> {
  const files = globSync('**/{*.*[a-z],Dockerfile}', { cwd: directory, exclude: ['README.md', ...generated] })
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(directory, file), 'utf8')]))
}

describe.each([
  ['service.md', 'examples/service'],
  ['live-page.md', 'examples/react-query'],
  ['next.md', 'examples/next-console'],
  ['operator.md', 'examples/controller'],
  ['cronjob.md', 'examples/cronjob'],
  ['replace-mocks.md', 'examples/replace-mocks'],
])('%s', (guide, example) => {
  test('shows the current code of its example (update it with `pnpm generate guides`)', () => {
    const markdown = readFileSync(join(root, 'docs/guides', guide), 'utf8')
    expect(markdown).toBe(updateIncludes(markdown, root))
  })

  test('copies or shows every file of its example', () => {
    const directory = mkdtempSync(join(tmpdir(), 'freshread-guide-'))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    followGuide(guide, directory)
    expect(filesOf(directory)).toEqual(filesOf(join(root, example)))
  })
})

test('upgrades.md shows the current code of its example', () => {
  const markdown = readFileSync(join(root, 'docs/guides/upgrades.md'), 'utf8')
  expect(markdown).toBe(updateIncludes(markdown, root))
})

test('an excerpt that matches no statement is an error', () => {
  const markdown = '<!-- excerpt: examples/controller/main.ts no such text -->\n<!-- end -->'
  expect(() => updateIncludes(markdown, root)).toThrow('examples/controller/main.ts has "no such text"')
})
