import { describe, expect, it } from 'vitest'
import { OrderedMap } from '../storage/ordered-map.ts'
import { Snapshots, type Snapshot } from './snapshots.ts'
import { element } from '../../test/cacher-setup.ts'

const keys = (snapshot: Snapshot | undefined): string[] | undefined =>
  snapshot?.toArray().map(({ key }) => key.slice(key.lastIndexOf('/') + 1))

/** Adds a snapshot that contains a single element. */
function addState(snapshots: Snapshots, resourceVersion: number, name: string): void {
  const only = element(name, resourceVersion)
  snapshots.add(resourceVersion, only, () => OrderedMap.from([only]))
}

describe('Snapshots', () => {
  it('finds the newest snapshot at or below a version', () => {
    const snapshots = new Snapshots()
    expect(snapshots.getLessOrEqual(1)).toBeUndefined()
    for (const [version, name] of [
      [10, 'a'],
      [20, 'b'],
      [30, 'c'],
    ] as const)
      addState(snapshots, version, name)
    expect(snapshots.has(9)).toBe(false)
    expect(snapshots.getLessOrEqual(9)).toBeUndefined()
    expect(keys(snapshots.getLessOrEqual(10))).toEqual(['a'])
    expect(keys(snapshots.getLessOrEqual(19n))).toEqual(['a'])
    expect(keys(snapshots.getLessOrEqual(20))).toEqual(['a', 'b'])
    expect(keys(snapshots.getLessOrEqual(1_000n))).toEqual(['a', 'b', 'c'])
    expect(snapshots.getLessOrEqual(1_000n)).toBe(snapshots.getLessOrEqual(30))
  })

  it('replaces a snapshot that has the same version', () => {
    const snapshots = new Snapshots()
    addState(snapshots, 10, 'a')
    addState(snapshots, 10, 'b')
    expect(snapshots.length).toBe(1)
    expect(keys(snapshots.getLessOrEqual(10))).toEqual(['a', 'b'])
    snapshots.removeLess(11)
    expect(snapshots.length).toBe(0)
  })

  it('rebuilds every past state, and removes the snapshots below a version', () => {
    const snapshots = new Snapshots()
    const states: string[][] = []
    let latest: Snapshot = OrderedMap.empty()
    let whole = 0
    for (let i = 0; i < 300; i++) {
      const made = element(`s${(i * 7) % 41}`, i)
      const gone = i % 3 === 2 && latest.get(made.key) !== undefined
      latest = gone ? latest.delete(made.key) : latest.set(made)
      snapshots.add(i, gone ? made.key : made, () => {
        whole++
        return latest
      })
      states.push(keys(latest)!)
    }
    const all = (): unknown[] => states.map((_, i) => keys(snapshots.getLessOrEqual(i)))
    expect(all()).toEqual(states)
    expect(whole).toBe(Math.ceil(300 / 64))
    snapshots.removeLess(200)
    expect(snapshots.length).toBe(100)
    expect(all()).toEqual(states.map((state, i) => (i < 200 ? undefined : state)))
    snapshots.removeLess(1_000)
    expect(snapshots.length).toBe(0)
  })

  it('is empty after clear()', () => {
    const snapshots = new Snapshots()
    addState(snapshots, 10, 'a')
    snapshots.clear()
    expect(snapshots.length).toBe(0)
    expect(snapshots.getLessOrEqual(10)).toBeUndefined()
  })
})
