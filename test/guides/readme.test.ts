// Checks what the README repeats from the manual or quotes from the client. test/guides/samples.slow.test.ts runs its samples.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { toString } from 'mdast-util-to-string'
import { expect, onTestFinished, test } from 'vitest'
import { FreshReadSession, KubeClient, waitForManifests } from '../../packages/client/src/index.ts'
import { FakeClock, createKubeServer } from '../../packages/mock-server/src/index.ts'
import { nodesOf, parseMarkdown } from '../../scripts/packaging/markdown.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { allowWarning } from '../setup/warnings.ts'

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
const failures = (title: string) => cellsOf('Interruption', title).map((cell) => cell?.split(' ')[0])
const duplicates = (title: string) => cellsOf('Interruption', title).map((cell) => /\((\d+)\)/.exec(cell!)?.[1] ?? '0')

const STALLED_REPLICA = 'Plain lists that take over 1 s when one replica of three stalls, of 12'

/** Looks up the expected cells of the README rows that have a different title or table in performance.md. */
const RETITLED: Record<string, () => unknown[]> = {
  'Stale lists at resourceVersion=0 under a lag of 20 ms, of 500': () =>
    cellsOf('Measure', 'Stale lists at resourceVersion=0 under lag, of 500'),
  [STALLED_REPLICA]: () => cellsOf('Lone user', STALLED_REPLICA),
  "A controller's lists from etcd under a lag of 8 s, in 20 reconciles": () => [
    rowOf('Program', 'Controller')?.['Collections downloaded from etcd'],
    'No controller',
    'No controller',
  ],
  'Failed calls when a replica dies mid-write behind nginx, of 300': () => failures('Kill mid-write, nginx'),
}

test.each(rowsOf(readme, '').map((row) => Object.values(row)))('"%s" is as in performance.md', (title, ...cells) => {
  expect(cells).toEqual(RETITLED[title]?.() ?? cellsOf('Measure', title))
})

test("the controller's time under lag is as in performance.md", () => {
  expect(readme).toContain('each of its reconciles takes eight seconds')
  expect(rowOf('Program', 'Controller')?.['Time for each write and read']).toBe('8.0 s')
})

test('the duplicated writes are as in performance.md', () => {
  expect(duplicates('Kill mid-write, nginx')).toEqual(['0', '0', /duplicates (\d+) writes/.exec(readme)![1]])
})

test("the recipe's failures are as in performance.md", () => {
  const row = rowOf('Interruption', 'Kill mid-write, nginx')!
  expect(/FreshRead fails (\d+)\./.exec(readme)![1]).toBe(row['FreshRead with createOnce'])
})

test('the cost of a session on axios is as in performance.md', () => {
  expect(/On axios, .* by (\S+)\./.exec(readme)![1]).toBe(
    /axios with a session \| axios \| (\S+)/.exec(performance)![1],
  )
})

test("the operators' ratios are as in performance.md", () => {
  const rows = rowsOf(performance, 'Operator')
  const ratios = (column: string) =>
    rows.flatMap((row, index) => {
      if (!row['Operator']!.startsWith('FreshRead')) return []
      const go = rows.slice(index).find((other) => other['Operator'] === 'Go')!
      return parseFloat(row[column]!) / parseFloat(go[column]!)
    })
  expect(readme).toMatch(/over twice the CPU .* two to five times its memory/)
  expect(new Set(ratios('CPU').map(Math.floor))).toEqual(new Set([2]))
  expect(Math.round(Math.min(...ratios('Peak memory')))).toBe(2)
  expect(Math.round(Math.max(...ratios('Peak memory')))).toBe(5)
})

test("the mock's agreement is as in conformance.md", () => {
  expect(read('docs/reference/conformance.md')).toContain(/[\d.]+% of [\d,]+/.exec(readme)![0])
})

test('a misspelled image causes the quoted error', async () => {
  allowWarning('is stuck')
  const clock = new FakeClock()
  const server = createKubeServer({ clock, cluster: true })
  onTestFinished(() => server.close())
  const session = new FreshReadSession({ clock })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
  const manifest = /const manifest = `(.*?)`/s.exec(readme)![1]!.replace('image: nginx', 'image: Nginx')
  const timeoutMs = Number(/timeoutMs: ([\d_]+)/.exec(readme)![1]!.replaceAll('_', ''))
  const applied = await kube.apply(manifest, { fieldManager: 'my-app' })
  await server.cluster.settled()

  const message = waitForManifests(kube, applied, { timeoutMs }).catch((error) => error.message)
  await clock.step(2 * timeoutMs)

  expect(await message).toContain(/names its cause, such as `(.*?)`/.exec(readme)![1])
})
