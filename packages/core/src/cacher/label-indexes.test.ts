import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { LabelSelector } from '../apimachinery/label-selector.ts'
import { SelectionPredicate } from '../storage/selection-predicate.ts'
import { WatchCacheStorage } from './store.ts'
import { brief, element, listOptions, names, setup, watchOptions, type Setup } from '../../test/cacher-setup.ts'

const many = 300
const nameOf = (i: number): string => `o${String(i).padStart(3, '0')}`

describe('a label index', () => {
  let at: Setup
  afterEach(() => at.close())

  it('is built the second time that a large resource is filtered by the label, so reads skip non-matching objects', async () => {
    at = await setup()
    for (let i = 0; i < many; i++) await at.create(nameOf(i), { labels: { app: `a${i % 30}` } })
    const fetched = (index: string): number =>
      at.counter('apiserver_storage_list_fetched_objects_total', { storage: 'watchcache', index })
    const list = async (labels: string): Promise<string[]> =>
      names(await at.delegator.getList('/configmaps/t1', listOptions('0', '', { labels })))
    const expected = Array.from({ length: 10 }, (_, i) => nameOf(7 + i * 30))

    expect(await list('app=a7')).toEqual(expected)
    expect(fetched('')).toBe(many)
    expect(await list('app=a7,none!=x')).toEqual(expected)
    expect([fetched(''), fetched('l:app')]).toEqual([many, 10])

    await at.update(nameOf(7), { labels: { app: 'a8' } })
    await at.update(nameOf(8), { labels: { app: 'a7' } })
    await at.remove(nameOf(37))
    const changed = [nameOf(8), ...expected.slice(2)]
    expect(await list('app in (a7)')).toEqual(changed)
    const watch = await at.delegator.watch('/configmaps/t1', watchOptions('0', { labels: 'app=a7' }))
    expect(brief(watch).map((event) => event.split(' ')[1])).toEqual(changed)
    expect(await list('app=none')).toEqual([])
    expect(fetched('')).toBe(many)
  })
})

it('contains every matching object after any sequence of changes', async () => {
  const values = ['x', 'y', undefined]
  const change = fc.record({
    at: fc.nat(many - 1),
    value: fc.constantFrom(...values, 'deleted'),
    replace: fc.boolean(),
  })
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 30 }), (changes) => {
      const storage = new WatchCacheStorage({ snapshots: false })
      const made = (i: number, version: number, value?: string) =>
        element(nameOf(i), version, { labels: value === undefined ? {} : { app: value } })
      let version = 1
      storage.replace(
        Array.from({ length: many }, (_, i) => made(i, version, i % 20 === 0 ? 'x' : undefined)),
        version,
      )
      const predicate = new SelectionPredicate({ label: LabelSelector.parse('app=x') })
      expect(storage.indexed('/configmaps/', predicate)).toBeUndefined()
      for (const { at, value, replace } of changes) {
        version++
        if (value === 'deleted') storage.update('DELETED', made(at, version), version)
        else storage.update('MODIFIED', made(at, version, value), version)
        if (replace) storage.replace(storage.latest.toArray(), version)
        const found = storage.indexed('/configmaps/', predicate)
        const matching = storage.latest.toArray().filter(({ labels }) => predicate.label.matches(labels))
        // An index that leaves out few is of no use.
        if (found !== undefined) expect(found.elements.toArray()).toEqual(matching)
        else expect(matching.length * 2).toBeGreaterThan(storage.latest.size)
      }
    }),
    { numRuns: 30 },
  )
})

describe('WatchCacheStorage.indexed', () => {
  function filled(count: number, labelsOf: (index: number) => Record<string, string>) {
    const storage = new WatchCacheStorage({ snapshots: false })
    storage.replace(
      Array.from({ length: count }, (_, index) => element(nameOf(index), 1, { labels: labelsOf(index) })),
      1,
    )
    const find = (selector: string) =>
      storage.indexed('/configmaps/', new SelectionPredicate({ label: LabelSelector.parse(selector) }))?.elements.size
    return { storage, find, findTwice: (selector: string) => [find(selector), find(selector)][1] }
  }

  it.each([
    [249, 1, 'app=a', undefined],
    [250, 125, 'app=a', 125],
    [250, 126, 'app=a', undefined],
    [250, 1, 'app!=b', undefined],
  ])(
    'given %i objects of which %i have app=a, the number of indexed candidates for %s is %s',
    (count, labelled, selector, size) => {
      expect(filled(count, (index) => ({ app: index < labelled ? 'a' : 'b' })).findTwice(selector)).toBe(size)
    },
  )

  it('keeps at most eight indexes, and empties them when the cache is replaced', () => {
    const { storage, find, findTwice } = filled(250, (index) => (index === 0 ? { l0: 'a' } : {}))
    expect(Array.from({ length: 9 }, (_, index) => findTwice(`l${index}=a`))).toEqual([
      1,
      ...Array(7).fill(0),
      undefined,
    ])
    storage.replace(
      Array.from({ length: 250 }, (_, index) => element(nameOf(index), 2)),
      2,
    )
    expect(find('l0=a')).toBe(0)
  })

  it.each([
    [99, 0],
    [100, undefined],
  ])(
    "remembers at most 100 queried labels: after %i other labels, the first label's indexed count is %s",
    (others, size) => {
      const { find } = filled(250, () => ({}))
      for (let index = 0; index <= others; index++) find(`l${index}=a`)
      expect(find('l0=a')).toBe(size)
    },
  )
})
