import { existsSync, globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { symbolLinkProblems } from '../../scripts/docs/symbol-links.ts'

const root = join(import.meta.dirname, '../..')

describe('the manual', () => {
  const read = (file: string) => (existsSync(join(root, file)) ? readFileSync(join(root, file), 'utf8') : undefined)
  const pages = globSync(['README.md', 'packages/*/README.md', '{docs,design}/**/*.md'], {
    cwd: root,
    exclude: ['docs/{api-reference,dist,node_modules}'],
  })

  test.each(pages.sort())('%s links each mention of a doc comment to a documented symbol', (page) => {
    expect(symbolLinkProblems(page, read)).toEqual([])
  })
})

describe('symbolLinkProblems', () => {
  const source = `export { Moved } from './moved.ts'

/** Options. */
export interface Options {
  /** A limit. */
  readonly limit?: number
  readonly bare: string
}

/** Other options. */
export interface OtherOptions {
  /** A delay. */
  readonly delayMs?: number
}

/** Runs. */
export async function run(): Promise<void> {}

export function undocumented(): void {}
`
  const link = (label: string, target = 'a.ts') => `[\`${label}\`](../packages/client/src/${target})`
  const problemsOf = (markdown: string) =>
    symbolLinkProblems('docs/a.md', (file) => ({ 'docs/a.md': markdown, 'packages/client/src/a.ts': source })[file])

  test.each(['Options', 'Options.limit', 'run', 'run()'])('accepts a link to %s', (label) => {
    expect(problemsOf(`The doc comment of ${link(label)} has more.`)).toEqual([])
  })

  test('accepts a link that is labelled with its file name', () => {
    expect(problemsOf(`Read ${link('a.ts')}.`)).toEqual([])
  })

  test.each(['Option', 'Moved', 'undocumented', 'Options.bare', 'Options.lim', 'Options.delayMs'])(
    'reports a link to %s',
    (label) => {
      expect(problemsOf(`See ${link(label)}.`)).toEqual([
        `docs/a.md:1: packages/client/src/a.ts does not declare ${label} with a doc comment`,
      ])
    },
  )

  test('reports a link to a missing file', () => {
    expect(problemsOf(link('Options', 'b.ts'))).toEqual([expect.stringContaining('b.ts does not declare Options')])
  })

  test('reports a line number', () => {
    expect(problemsOf(link('Options', 'a.ts#L4'))).toEqual(['docs/a.md:1: remove #L4 from the link to Options'])
  })

  test.each([
    ['without a link', 'The doc comment of `Options` has more.'],
    ['across two lines', 'The doc\ncomments have more.'],
    ['in a table', '| Option |\n|---|\n| See its doc comment |'],
    ['with a link in another sentence', `Call ${link('run')}. Its doc comment has more.`],
    ['with a link to a page', 'The doc comment of [`Options`](options.md) has more.'],
  ])('reports a mention %s', (_, markdown) => {
    expect(problemsOf(markdown)).toEqual([expect.stringContaining('link to the symbol')])
  })
})
