import { describe, expect, it } from 'vitest'
import { differences } from './compare.ts'

describe('differences', () => {
  it('names the path of each value that is missing, added or changed', () => {
    expect(differences({ a: 1, b: { c: [1, 2] }, d: 0 }, { a: 1, b: { c: [1, 3, 4] }, e: null })).toEqual([
      { path: 'b.c.1', want: 2, got: 3 },
      { path: 'b.c.2', want: undefined, got: 4 },
      { path: 'd', want: 0, got: undefined },
      { path: 'e', want: undefined, got: null },
    ])
  })

  it('tells null, lists and objects apart', () => {
    for (const [want, got] of [
      [null, {}],
      [[], {}],
      ['1', 1],
    ])
      expect(differences(want, got)).toEqual([{ path: '', want, got }])
  })

  it('ignores the order of managedFields', () => {
    const managers = ['b', 'a'].map((manager) => ({ manager, operation: 'Update', apiVersion: 'v1' }))
    expect(differences({ managedFields: managers }, { managedFields: managers.toReversed() })).toEqual([])
    expect(differences({ items: ['a', 'b'] }, { items: ['b', 'a'] })).not.toEqual([])
  })

  it.each([
    ['build details', { goVersion: 'go1.26', platform: 'linux/amd64', major: '1' }, { goVersion: 'js', major: '1' }],
    ['checks of its own parts', { paths: ['/livez', '/livez/ping'] }, { paths: ['/livez'] }],
    ['hashes of documents', '/openapi/v3/api/v1?hash=0AF3', '/openapi/v3/api/v1'],
    ['objects in Go’s form', 'Invalid value: "{\\"a\\":1}": no', 'Invalid value: "{}": no'],
    ['exact waits', { changed: { 'x_bucket{le="0.1"}': 1 } }, { changed: {} }],
  ])('ignores %s', (_, want, got) => {
    expect(differences(want, got)).toEqual([])
  })

  it('compares the histogram bucket that reveals three-second waits', () => {
    expect(differences({ changed: { 'x_bucket{le="2"}': 1 } }, { changed: {} })).toHaveLength(1)
  })
})
