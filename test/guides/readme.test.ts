// Checks what the README repeats from the manual. test/guides/quick-start.slow.test.ts runs its samples.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { toString } from 'mdast-util-to-string'
import { expect, test } from 'vitest'
import { nodesOf, parseMarkdown } from '../../scripts/packaging/markdown.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'

const read = (page: string) => readFileSync(join(ROOT, page), 'utf8')
const readme = read('README.md')
const performance = read('docs/reference/performance.md')

/** Returns the rows of the table whose header starts with `names`. Each row maps column names to cells. */
function rowsOf(page: string, ...names: string[]): Record<string, string>[] {
  const [header = [], ...rows] = nodesOf(parseMarkdown(page), 'table')
    .map((table) => table.children.map((row) => row.children.map((cell) => toString(cell))))
    .find(([first]) => names.every((name, column) => first?.[column] === name))!
  return rows.map((row) => Object.fromEntries(header.map((name, column) => [name, row[column]!])))
}

/** The README's clients, by their names in performance.md. */
const CLIENTS = ['FreshRead', 'client-node', 'axios-retry']
const rowOf = (corner: string, title: string) => rowsOf(performance, corner).find((row) => row[corner] === title)
const cellsOf = (corner: string, title: string) => CLIENTS.map((client) => rowOf(corner, title)?.[client])

/** Looks up the expected cells of the README rows that have a different title or table in performance.md. */
const RETITLED: Record<string, () => unknown[]> = {
  'Stale lists at resourceVersion=0 under a lag of 20 ms, of 500': () =>
    cellsOf('Measure', 'Stale lists at resourceVersion=0 under lag, of 500'),
}

test.each(rowsOf(readme, '').map((row) => Object.values(row)))('"%s" is as in performance.md', (title, ...cells) => {
  expect(cells).toEqual(RETITLED[title]?.() ?? cellsOf('Measure', title))
})

test('the cost of a session on axios is as in performance.md', () => {
  expect(/On axios, .* by (\S+ to \S+)\./.exec(readme)![1]).toBe(
    /axios with a session \| axios \| (\S+ to \S+)/.exec(performance)![1],
  )
})

test('the README has at most 170 lines', () => {
  expect(readme.split('\n').length).toBeLessThanOrEqual(170)
})

test("the mock's agreement is as in conformance.md", () => {
  expect(read('docs/reference/conformance.md')).toContain(/[\d.]+% of [\d,]+/.exec(readme)![0])
})
