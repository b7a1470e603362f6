import { expect, test } from 'vitest'
import { Exchanges } from './exchanges.ts'
import { MemoryJournal, type JournalEntry, OPTIONAL_FACTOR } from './journal.ts'

const entry = (fields: Partial<JournalEntry>): Omit<JournalEntry, 'id'> => ({
  time: 0,
  method: 'GET',
  url: '/',
  verb: 'get',
  group: '',
  version: 'v1',
  resource: 'pods',
  subresource: '',
  namespace: '',
  name: '',
  resourceVersion: undefined,
  resourceVersionMatch: undefined,
  userAgent: undefined,
  status: 200,
  reason: undefined,
  givenResourceVersion: undefined,
  source: undefined,
  waitedMs: undefined,
  fallback: undefined,
  durationMs: 0,
  ...fields,
})

test('keeps the latest entries and forgets older ones', () => {
  const journal = new MemoryJournal(3)
  for (let i = 0; i < 20; i++) journal.add(entry({ name: String(i) }))
  expect(journal.entries().map(({ id, name }) => [id, name])).toEqual([
    [18, '17'],
    [19, '18'],
    [20, '19'],
  ])
})

const OPTIONAL = { url: '/api/v1/pods?limit=500&freshread=optional' }

test("drops no request to make room for the client's optional reads", () => {
  const exchanges = new Exchanges(3 * OPTIONAL_FACTOR)
  const journal = new MemoryJournal(3, exchanges)
  const add = (fields: Partial<JournalEntry>) =>
    exchanges.keep(journal.add(entry(fields)).id, { path: '/', headers: {} } as never, { status: 200, headers: {} })
  for (const fields of [{}, ...Array.from({ length: 20 }, () => OPTIONAL), {}, {}]) add(fields)
  expect(journal.entries()).toHaveLength(23)
  expect(journal.dropped).toBe(0)
  expect(journal.exchange(1)).toBeDefined()

  add({})
  expect(journal.dropped).toBe(1)
  expect(journal.exchange(1)).toBeUndefined()
  expect(journal.since(22).map(({ id }) => id)).toEqual([23, 24])
})

test('keeps at most ten times its limit, even of optional reads', () => {
  const journal = new MemoryJournal(3)
  for (let i = 0; i < 100; i++) journal.add(entry(OPTIONAL))
  expect(journal.entries()).toHaveLength(30)
  expect(journal.dropped).toBe(70)
})

test('distinguishes reads, writes and non-resource requests', () => {
  const journal = new MemoryJournal(10)
  for (const verb of ['get', 'list', 'watch', 'create', 'deletecollection']) journal.add(entry({ verb }))
  journal.add(entry({ verb: 'get', resource: '' }))
  expect(journal.reads().map(({ verb }) => verb)).toEqual(['get', 'list', 'watch'])
  expect(journal.writes().map(({ verb }) => verb)).toEqual(['create', 'deletecollection'])
})

test('filters by fields or by a function', () => {
  const journal = new MemoryJournal(10)
  journal.add(entry({ source: 'cache', waitedMs: 12 }))
  journal.add(entry({ source: 'storage' }))
  expect(journal.reads({ source: 'storage' })).toHaveLength(1)
  expect(journal.reads(({ waitedMs = 0 }) => waitedMs > 10)).toHaveLength(1)
})

test('continues its numbering after it is cleared', () => {
  const journal = new MemoryJournal(10)
  journal.add(entry({}))
  journal.clear()
  expect(journal.entries()).toEqual([])
  expect(journal.add(entry({})).id).toBe(2)
})
