import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { includedFiles, updateIncludes } from './includes.ts'

const root = join(import.meta.dirname, '..')
const generated = ['**/{node_modules,dist,test-results}', '**/{package-lock.json,crds.ts}']

describe.each([
  ['docs/guides/service.md', 'examples/service'],
  ['docs/guides/live-page.md', 'examples/react-query'],
  ['docs/guides/next.md', 'examples/next-console'],
  ['docs/guides/operator.md', 'examples/controller'],
  ['docs/guides/replace-mocks.md', 'examples/replace-mocks'],
])('%s', (page, example) => {
  const markdown = readFileSync(join(root, page), 'utf8')

  test('shows the current code of its example (update it with `pnpm generate guides`)', () => {
    expect(markdown).toBe(updateIncludes(markdown, root))
  })

  test('shows every file that the reader must write', () => {
    const files = globSync(`${example}/**/{*.*[a-z],Dockerfile}`, {
      cwd: root,
      exclude: ['**/README.md', ...generated],
    })
    expect(includedFiles(markdown).sort()).toEqual(files.sort())
  })
})
