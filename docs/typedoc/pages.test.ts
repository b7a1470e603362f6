// Checks the pages that `pnpm reference` has written.
import { deepEqual, match, ok } from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { entryPoints } from '../entry-points.ts'
import { exportsOf } from './sections.ts'

const folder = join(import.meta.dirname, '../api-reference')
const read = (page: string): string => readFileSync(join(folder, page), 'utf8')
const pages = globSync('**/*.md', { cwd: folder })
const navigation = JSON.parse(read('navigation.json')) as { title: string; path: string }[]
const overviewOf = (entry: string): string => read(navigation.find(({ title }) => title === entry)!.path)
const pageOf = (name: string): string => read(pages.find((page) => page.endsWith(`/${name}.md`))!)

test('each entry point lists all its exports', () => {
  const missing = entryPoints.flatMap(({ name: entry, source }) => {
    const overview = overviewOf(entry)
    return exportsOf(source).filter(
      ({ name }) => !overview.includes(`\`${name}\``) && !overview.includes(`\`${name}()\``),
    )
  })
  deepEqual(missing, [])
})

test('an internal entry point has no page', () => {
  deepEqual(
    navigation.filter(({ title }) => title === '@freshread/core/apiserver'),
    [],
  )
})

test("each symbol's page names its source file", () => {
  const symbolPages = pages.filter((page) => !page.endsWith('index.md'))
  deepEqual(
    symbolPages.filter((page) => !/, defined in \[?`packages\/.+\.ts`/.test(read(page))),
    [],
  )
})

test('a page shows how to import its value or type', () => {
  match(pageOf('KubeClient'), /^import \{ KubeClient \} from '@freshread\/client'$/m)
  match(pageOf('CallLimits'), /^import type \{ CallLimits \} from '@freshread\/client'$/m)
})

test('the options of defineResource have pages, although their types are not exported', () => {
  match(pageOf('defineResource'), /\[VersionOptions\]\(/)
  match(pageOf('VersionOptions'), /^### convert\?/m)
  match(pageOf('ResourceNames'), /^This type is not exported\.$/m)
})

for (const [name, detail] of [
  ['ResourceClient', 'for invalid names and scopes'],
  ['connect', 'no kubeconfig file'],
  ['CacheView', 'return copies'],
] as const) {
  test(`${name} shows its example before its details`, () => {
    const page = pageOf(name)
    ok(page.includes(detail))
    match(page.slice(0, page.indexOf(detail)), /^\*\*Example\*\*\n\n```ts$/m)
  })
}

test('an alias that is composed of object types lists its members', () => {
  const formula = /^> \*\*\w+\*\*\S* = (?:`(?:Pick|Omit)`|\S+ & )/m
  const composed = pages.filter((page) => page.includes('type-aliases') && formula.test(read(page)))
  ok(composed.length > 0)
  deepEqual(
    composed.filter((page) => !/^### /m.test(read(page))),
    [],
    'Add each composed alias to docs/typedoc/alias-interfaces.ts.',
  )
})

test("an alias's members are on its own page", () => {
  match(pageOf('PodResource'), /^### namespace/m)
})
