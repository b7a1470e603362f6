// The oracle knows nothing of merging. It flattens each object into facts, and compares the facts of the result.
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { EditConflictError, mergeEdit } from '../../index.ts'

type Json = Record<string, unknown>
type Facts = Map<string, string>
/** Returns a whole number below the limit. */
type Random = (limit: number) => number

/** These serve both as keys and as the names of items. */
const NAMES = ['data', 'labels', '__proto__', 'a', 'b']
const LEAVES = [0, 1, '', 'x', 'y', false, null, [], [1], [1, 2]]
const RUNS = { numRuns: 4000 }

const isContainer = (value: unknown): value is Json => typeof value === 'object' && value !== null
const pick = <T>(random: Random, values: readonly T[]): T => values[random(values.length)]!

function randomMap(random: Random, depth: number): Json {
  return Object.fromEntries(NAMES.filter(() => random(2)).map((key) => [key, randomValue(random, depth - 1)]))
}

function randomValue(random: Random, depth: number): unknown {
  const type = depth > 0 ? random(4) : 0
  if (type === 0) return structuredClone(pick(random, LEAVES))
  if (type > 1) return randomMap(random, depth)
  return NAMES.filter(() => random(2)).map((name) => ({ ...randomMap(random, depth - 1), name }))
}

/** Inserts, removes, moves, renames or replaces one thing. A list may get a repeated name. */
function changeOnce(random: Random, node: Json): void {
  const children = Object.values(node).filter(isContainer)
  if (children.length > 0 && random(3) > 0) return changeOnce(random, pick(random, children))
  const action = random(4)
  if (Array.isArray(node)) {
    const taken = action > 0 ? node.splice(random(node.length + 1), 1) : []
    const added = action === 0 ? [{ ...randomMap(random, 1), name: pick(random, [...NAMES, 'c', 'd']) }] : taken
    if (action !== 1) node.splice(random(node.length + 1), 0, ...added)
  } else if (action === 0) delete node[pick(random, NAMES)]
  else if (action === 1 && 'name' in node) node['name'] = pick(random, [...NAMES, 'c', 'd'])
  else {
    const value = randomValue(random, random(3))
    Object.defineProperty(node, pick(random, NAMES), { value, enumerable: true, writable: true, configurable: true })
  }
}

const versions = fc.noBias(fc.integer()).map((seed) => {
  let state = seed
  const random: Random = (limit) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * limit)
  }
  const spec = randomMap(random, 1 + random(3))
  const version = (changes: number) => {
    const copy = structuredClone(spec)
    for (let count = 0; count < changes; count++) changeOnce(random, copy)
    return { metadata: { uid: 'u' }, spec: copy }
  }
  return { original: version(0), edited: version(1 + random(3)), current: version(1 + random(3)) }
})

function namesOf(list: unknown[]): string[] | undefined {
  const names = list.map((item) => (item as Json | null)?.['name'])
  return names.every((name) => typeof name === 'string') && new Set(names).size === names.length ? names : undefined
}

/** Lists each leaf's value, each map and item that exists, and the first of each two items, under a key with `<`. */
function factsOf(node: unknown, path = '', facts: Facts = new Map()): Facts {
  const names = Array.isArray(node) && namesOf(node)
  if (names) {
    for (const [index, name] of names.entries()) {
      factsOf(node[index], `${path}/[${name}]`, facts)
      for (const later of names.slice(index + 1)) facts.set(`${path}/<${[name, later].toSorted().join()}`, name)
    }
  } else if (isContainer(node) && !Array.isArray(node)) {
    if (!/\/(data|labels)$/.test(path)) facts.set(path, 'exists')
    for (const [key, member] of Object.entries(node)) if (key !== 'name') factsOf(member, `${path}/${key}`, facts)
  } else if (node !== null) facts.set(path, JSON.stringify(node))
  return facts
}

function attempt<T extends object>(original: object, edited: object, current: T): { merged: T; isConflict: boolean } {
  try {
    return { merged: mergeEdit(original, edited, current), isConflict: false }
  } catch (error) {
    if (!(error instanceof EditConflictError)) throw error
    return { merged: error.merged as T, isConflict: true }
  }
}

function containersOf(node: unknown): object[] {
  return isContainer(node) ? [node, ...Object.values(node).flatMap(containersOf)] : []
}

it('loses no change of either side without a conflict, and invents none', async () => {
  let merges = 0
  const property = fc.property(versions, ({ original, edited, current }) => {
    const { merged, isConflict } = attempt(original, edited, current)
    if (isConflict) return
    merges++
    const [base, mine, theirs, result] = [factsOf(original), factsOf(edited), factsOf(current), factsOf(merged)]
    const wrong = [...new Set([base, mine, theirs, result].flatMap((facts) => [...facts.keys()]))].filter((key) => {
      const isOrder = key.includes('<')
      // An order counts only if both items remain, and only for a side that has both.
      const stated = [mine.get(key), theirs.get(key)].filter((value) => !isOrder || value !== undefined)
      if (isOrder && (!result.has(key) || stated.length === 0)) return false
      const changes = stated.filter((value) => value !== base.get(key))
      return (changes.length > 0 ? changes : stated).some((value) => value !== result.get(key))
    })
    expect(wrong).toEqual([])
  })
  await fc.assert(property, RUNS)
  expect(merges).toBeGreaterThan(RUNS.numRuns / 2)
})

it("gives a conflict the user's values, and the current value of everything else", async () => {
  let conflicts = 0
  const property = fc.property(versions, ({ original, edited, current }) => {
    const { merged, isConflict } = attempt(original, edited, current)
    if (!isConflict) return
    conflicts++
    const [base, mine, theirs, result] = [factsOf(original), factsOf(edited), factsOf(current), factsOf(merged)]
    // A list that lacks unique names on any side is one value.
    const wholeLists = [base, mine, theirs].flatMap((facts) => [...facts].filter(([, value]) => value.startsWith('[')))
    const isCompared = (key: string): boolean =>
      !key.includes('<') && !wholeLists.some(([list]) => key.startsWith(`${list}/[`))
    const isChanged = (key: string): boolean => base.get(key) !== mine.get(key)

    const lost = [...mine.keys()].filter(
      (key) => isCompared(key) && isChanged(key) && result.get(key) !== mine.get(key),
    )
    expect(lost).toEqual([])
    const restored = [...result].filter(
      ([key, value]) => isCompared(key) && value !== 'exists' && !isChanged(key) && value !== theirs.get(key),
    )
    expect(restored).toEqual([])
    const erased = [...theirs.keys()].filter(
      (key) => isCompared(key) && !result.has(key) && !isReplaced(original, edited, current, key),
    )
    expect(erased).toEqual([])
  })
  await fc.assert(property, RUNS)
  expect(conflicts).toBeGreaterThan(RUNS.numRuns / 10)
})

/** Whether the user has removed or overwritten the member at a fact's path, or one of its parents. */
function isReplaced(original: Json, edited: Json, current: Json, path: string): boolean {
  const typeOf = (value: unknown): string => (Array.isArray(value) ? 'list' : isContainer(value) ? 'map' : 'leaf')
  let sides: unknown[] = [original, edited, current]
  for (const step of path.split('/').slice(1)) {
    sides = sides.map((side) => {
      if (Array.isArray(side)) return side.find((item: Json) => `[${String(item['name'])}]` === step)
      return isContainer(side) && Object.hasOwn(side, step) ? side[step] : undefined
    })
    const [base, mine, theirs] = sides
    const isLeaf = typeOf(mine) === 'leaf' || (Array.isArray(theirs) && !namesOf(theirs))
    if (JSON.stringify(base) !== JSON.stringify(mine) && (isLeaf || typeOf(mine) !== typeOf(theirs))) return true
  }
  return false
}

it('changes nothing if an edit is saved twice', async () => {
  let refusals = 0
  const property = fc.property(versions, ({ original, edited, current }) => {
    const first = attempt(original, edited, current)
    if (first.isConflict) return
    const second = attempt(original, edited, first.merged)
    expect(JSON.stringify(second.merged)).toBe(JSON.stringify(first.merged))
    if (second.isConflict) refusals++
  })
  await fc.assert(property, RUNS)
  // Someone else's new item can look like a rename of one that the user has removed.
  expect(refusals).toBeLessThan(RUNS.numRuns / 200)
})

it('returns the changed version if only one side has changed', async () => {
  const property = fc.property(versions, ({ original, edited, current }) => {
    expect(factsOf(mergeEdit(original, edited, original))).toEqual(factsOf(edited))
    expect(JSON.stringify(mergeEdit(original, structuredClone(original), current))).toBe(JSON.stringify(current))
  })
  await fc.assert(property, { numRuns: 1000 })
})

it('changes no argument, and shares nothing with one', async () => {
  const property = fc.property(versions, (given) => {
    const containers = new Set(containersOf(given).map((container) => Object.freeze(container)))
    const { merged } = attempt(given.original, given.edited, given.current)
    expect(containersOf(merged).filter((container) => containers.has(container))).toEqual([])
  })
  await fc.assert(property, { numRuns: 1000 })
})

it('refuses the orders of a list only if no permutation satisfies both sides', async () => {
  const permutations = (names: string[]): string[][] =>
    names.length === 0
      ? [[]]
      : names.flatMap((name) => permutations(names.filter((other) => other !== name)).map((rest) => [name, ...rest]))
  const objectOf = (names: string[]) => ({ metadata: { uid: 'u' }, env: names.map((name) => ({ name })) })
  const names = fc.shuffledSubarray([...'abcde'], { minLength: 2 })

  const property = fc.property(names, names, names, (base, mine, theirs) => {
    // If both sides remove an item, a rename can be the reason for a conflict.
    fc.pre(base.every((name) => mine.includes(name) || theirs.includes(name)))
    const kept = [...new Set([...mine, ...theirs])].filter(
      (name) => !base.includes(name) || (mine.includes(name) && theirs.includes(name)),
    )
    const has = (list: string[], a: string, b: string): boolean => list.includes(a) && list.indexOf(a) < list.indexOf(b)
    const forbids = (side: string[], other: string[], a: string, b: string): boolean =>
      has(side, b, a) && !(has(base, b, a) && has(other, a, b))
    const valid = permutations(kept).filter((order) =>
      order.every((a, index) =>
        order.slice(index + 1).every((b) => !forbids(mine, theirs, a, b) && !forbids(theirs, mine, a, b)),
      ),
    )
    const { merged, isConflict } = attempt(objectOf(base), objectOf(mine), objectOf(theirs))
    expect(isConflict).toBe(valid.length === 0)
    expect(isConflict ? permutations(kept) : valid).toContainEqual(merged.env.map(({ name }) => name))
  })
  await fc.assert(property, { numRuns: 2000 })
})
