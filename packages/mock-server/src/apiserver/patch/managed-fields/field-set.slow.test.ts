import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { FieldSet } from './field-set.ts'
import { parseFieldsV1, serializeFieldsV1 } from './fields-v1.ts'
import { SetBuilder, sharedSet } from './set-builder.ts'
import { fieldElement, keyElement, pathText, valueElement, type PathElement } from './path-element.ts'

const element: fc.Arbitrary<PathElement> = fc.oneof(
  fc.constantFrom('a', 'b', 'c').map(fieldElement),
  fc.constantFrom('x', 'y').map((name) => keyElement(new Map([['name', name]]))),
  fc.constantFrom<unknown>(1, 'x', true).map(valueElement),
)
const path = fc.array(element, { minLength: 1, maxLength: 4 })
const set = fc.array(path, { maxLength: 12 }).map((paths) => FieldSet.of(...paths))

/** Converts a FieldSet to a native Set of path strings. */
function members(fields: FieldSet): Set<string> {
  return new Set([...fields.paths()].map((one) => one.join('\n')))
}

/** Sorts a set's elements recursively into fieldsV1 order. */
function inOrder(fields: FieldSet): FieldSet {
  const children = new Map(fields.sortedChildren().map(([at, child]) => [at, inOrder(child)]))
  return fields.children === undefined ? fields : new FieldSet(fields.member, children)
}

function isBelow(text: string, parents: ReadonlySet<string>): boolean {
  return [...parents].some((parent) => text === parent || text.startsWith(`${parent}\n`))
}

describe('FieldSet', () => {
  it('matches plain set operations on its members', async () => {
    await fc.assert(
      fc.property(set, set, (a, b) => {
        const left = members(a)
        const right = members(b)
        expect(members(a.union(b))).toEqual(new Set([...left, ...right]))
        expect(members(a.intersection(b))).toEqual(new Set([...left].filter((text) => right.has(text))))
        expect(members(a.difference(b))).toEqual(new Set([...left].filter((text) => !right.has(text))))
        const rest = [...left].filter((text) => !isBelow(text, right))
        expect(members(a.recursiveDifference(b))).toEqual(new Set(rest))
      }),
      { numRuns: 200 },
    )
  })

  it('follows the laws of sets', async () => {
    await fc.assert(
      fc.property(set, set, set, (a, b, c) => {
        const equal = (one: FieldSet, other: FieldSet): void => expect(one.equals(other)).toBe(true)
        equal(a.union(b), b.union(a))
        equal(a.intersection(b), b.intersection(a))
        equal(a.union(b).union(c), a.union(b.union(c)))
        equal(a.intersection(b.union(c)), a.intersection(b).union(a.intersection(c)))
        equal(a.difference(b).union(a.intersection(b)), a)
        equal(a.difference(b).intersection(b), FieldSet.empty)
        equal(a.difference(a), FieldSet.empty)
      }),
      { numRuns: 100 },
    )
  })

  it('does not mutate its operands', async () => {
    await fc.assert(
      fc.property(set, set, (a, b) => {
        const before = [JSON.stringify(serializeFieldsV1(a)), JSON.stringify(serializeFieldsV1(b))]
        a.union(b)
        a.intersection(b)
        a.difference(b)
        a.recursiveDifference(b)
        a.leaves()
        expect([members(a), members(b)].map((one) => one.size)).toEqual([a.size, b.size])
        const fresh = [a, b].map((one) => JSON.stringify(serializeFieldsV1(new FieldSet(false, one.children))))
        expect(fresh).toEqual(before)
      }),
      { numRuns: 50 },
    )
  })

  // The table of shared sets is cleared when it is full, so this needs a process that no other file has used.
  it('shares one instance among identically built sets', async () => {
    await fc.assert(
      fc.property(set, (fields) => {
        const shared = sharedSet(fields)
        expect(shared.equals(fields)).toBe(true)
        expect(sharedSet(parseFieldsV1(structuredClone(serializeFieldsV1(shared))))).toBe(sharedSet(inOrder(shared)))
      }),
      { numRuns: 100 },
    )
  })

  it('merges elements that are added twice, in small and large sets', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(element, set), { maxLength: 8 }), fc.constantFrom(0, 300), (nodes, more) => {
        const builder = new SetBuilder()
        let expected = FieldSet.empty
        const add = (at: PathElement, node: FieldSet): void => {
          builder.add(at, node)
          if (!node.isEmpty) expected = expected.union(new FieldSet(false, new Map([[at, node]])))
        }
        for (let i = 0; i < more; i++) add(fieldElement(`field-${i}`), FieldSet.leaf)
        for (const [at, node] of nodes) if (!node.isEmpty) add(at, node)
        expect(builder.size).toBe(expected.children?.size ?? 0)
        expect(builder.whole().equals(expected)).toBe(true)
      }),
      { numRuns: 100 },
    )
  })

  it('reuses equal parts of another set', async () => {
    await fc.assert(
      fc.property(set, set, (a, b) => {
        expect(a.reusing(b).equals(a)).toBe(true)
        const copy = parseFieldsV1(structuredClone(serializeFieldsV1(a)))
        expect(copy.reusing(a)).toBe(a.isEmpty ? copy : a)
      }),
      { numRuns: 100 },
    )
  })

  it("reusing() returns the other set's instance of an equal subtree", () => {
    const [x, y, z] = ['x', 'y', 'z'].map(fieldElement) as [string, string, string]
    const before = FieldSet.of([x, y], [x, z], [z])
    const after = FieldSet.of([x, z], [x, y], [y]).reusing(before)
    expect(after.children?.get(x)).toBe(before.children?.get(x))
    expect([...after.paths()].map(pathText)).toEqual(['.y', '.x.y', '.x.z'])
  })

  it('reports whether it contains a path', async () => {
    await fc.assert(
      fc.property(fc.array(path), path, (paths, other) => {
        const fields = FieldSet.of(...paths)
        for (const one of paths) expect(fields.has(one)).toBe(true)
        expect(fields.has(other)).toBe(paths.some((one) => one.join('\n') === other.join('\n')))
        expect(fields.isEmpty).toBe(fields.size === 0)
      }),
      { numRuns: 100 },
    )
  })

  it('returns only members without children as leaves', async () => {
    await fc.assert(
      fc.property(set, (fields) => {
        const all = members(fields)
        const inner = (text: string): boolean => [...all].some((other) => other.startsWith(`${text}\n`))
        expect(members(fields.leaves())).toEqual(new Set([...all].filter((text) => !inner(text))))
      }),
      { numRuns: 100 },
    )
  })

  it('survives being written as fieldsV1 and read again', async () => {
    await fc.assert(
      fc.property(set, (fields) => {
        const text = JSON.stringify(serializeFieldsV1(fields))
        expect(parseFieldsV1(JSON.parse(text)).equals(fields)).toBe(true)
        expect(JSON.stringify(serializeFieldsV1(parseFieldsV1(JSON.parse(text))))).toBe(text)
      }),
      { numRuns: 200 },
    )
  })
})

describe('fieldsV1', () => {
  it('marks members that have children with a dot, and orders fields before keys and values', () => {
    const name = (value: string): PathElement => keyElement(new Map([['name', value]]))
    const fields = FieldSet.of(
      [fieldElement('l'), valueElement('b')],
      [fieldElement('l'), valueElement('a')],
      [fieldElement('l'), valueElement(10)],
      [fieldElement('l'), valueElement(9)],
      [fieldElement('k'), name('z'), fieldElement('image')],
      [fieldElement('k'), name('z')],
      [fieldElement('k'), name('a')],
      [fieldElement('é')],
    )
    expect(JSON.stringify(serializeFieldsV1(fields))).toBe(
      '{"f:k":{"k:{\\"name\\":\\"a\\"}":{},"k:{\\"name\\":\\"z\\"}":{".":{},"f:image":{}}},' +
        '"f:l":{"v:9":{},"v:10":{},"v:\\"a\\"":{},"v:\\"b\\"":{}},"f:é":{}}',
    )
  })

  it('is one shared object for equal field sets, and differs for different sets', () => {
    const make = (...names: string[]): FieldSet =>
      FieldSet.of(...names.map((name) => name.split('/').map((part) => fieldElement(part))))
    const shared = serializeFieldsV1(make('a/b', 'c'))
    expect(serializeFieldsV1(make('a/b', 'c'))).toBe(shared)
    expect(serializeFieldsV1(make('a/b', 'a', 'c'))).not.toEqual(shared)
    expect(serializeFieldsV1(make('a/b/c'))).not.toEqual(shared)
    expect(serializeFieldsV1(make('a/b)(3f:c'))).not.toEqual(shared)
    expect(parseFieldsV1(shared).equals(make('c', 'a/b'))).toBe(true)
  })

  it('ignores whitespace and field order in a key element', () => {
    const fields = parseFieldsV1({ 'f:ports': { 'k:{"protocol":"TCP", "containerPort":80}': {} } })
    const key = keyElement(
      new Map<string, unknown>([
        ['containerPort', 80],
        ['protocol', 'TCP'],
      ]),
    )
    expect(fields.has([fieldElement('ports'), key])).toBe(true)
  })

  it('skips elements of unknown types, and treats an emptied parent as a member', () => {
    const fields = parseFieldsV1({ 'f:a': { 'z:later': {} }, 'z:b': {} })
    expect([...fields.paths()].map(pathText)).toEqual(['.a'])
  })

  it.each<[unknown, string]>([
    [{ a: {} }, 'key must be 2 characters long:'],
    [{ abc: {} }, 'missing colon: abc'],
    [{ 'i:x': {} }, 'strconv.Atoi: parsing "x": invalid syntax'],
    [{ 'f:a': 1 }, 'expected an object below f:a, got 1'],
    [[], 'expected an object of path elements, got []'],
  ])('refuses %j', (fields, message) => {
    expect(() => parseFieldsV1(fields)).toThrow(message)
  })
})

describe('paths', () => {
  it('are printed in human-readable form', () => {
    const port = keyElement(
      new Map<string, unknown>([
        ['protocol', 'TCP'],
        ['containerPort', 80],
      ]),
    )
    expect(pathText([fieldElement('ports'), port, fieldElement('name')])).toBe(
      '.ports[containerPort=80,protocol="TCP"].name',
    )
    expect(pathText([fieldElement('finalizers'), valueElement('a.b/c')])).toBe('.finalizers[="a.b/c"]')
  })
})
