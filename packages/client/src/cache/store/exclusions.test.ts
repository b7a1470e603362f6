import { describe, expect, it } from 'vitest'
import { digest } from '../../lib/digest.ts'
import { CHANGED, createFact } from '../../facts/facts.ts'
import { Exclusions } from './exclusions.ts'

const A = { namespace: 'shop', name: 'a' }
const B = { namespace: 'shop', name: 'b' }

function setUp() {
  const exclusions = new Exclusions()
  const exclude = (version: string, uid?: string) => exclusions.add(createFact(A, CHANGED), version, uid && digest(uid))
  const admits = (resourceVersion: string, uid = 'other') =>
    exclusions.admits(A, { metadata: { resourceVersion, uid } })
  return { exclusions, exclude, admits }
}

it.each([
  ['9', false],
  ['10', false],
  ['11', true],
])('after excluding versions 10 and 5, admits version %s: %s', (version, isAdmitted) => {
  const { exclude, admits } = setUp()
  exclude('10')
  exclude('5')
  expect(admits(version)).toBe(isAdmitted)
})

it('excludes an object that a token names by its hashes', () => {
  const { exclusions, admits } = setUp()
  exclusions.add(createFact({ namespace: digest('shop'), name: digest('a'), isHashed: true }, CHANGED), '10')
  expect(admits('9')).toBe(false)
  expect(exclusions.admits(B, { metadata: { resourceVersion: '9' } })).toBe(true)
})

it('excludes every version of the latest deleted object, in whatever order the deletions are learned', () => {
  const { exclude, admits } = setUp()
  exclude('5', 'first')
  exclude('10', 'second')
  exclude('7', 'first')
  exclude('11')
  expect(admits('20', 'second')).toBe(false)
})

describe('a hidden object', () => {
  it('blocks only the reads of its name or its namespace', () => {
    const { exclusions, exclude, admits } = setUp()
    exclude('10')
    admits('9')
    const scopes = [A, B, { namespace: 'shop', name: '' }]
    expect(scopes.filter((scope) => exclusions.hiding(scope).length === 0)).toEqual([B])
  })

  it.each<[string, (setup: ReturnType<typeof setUp>) => unknown]>([
    ['its removal', ({ exclusions }) => exclusions.recordRemoval('shop/a')],
    ['a newer version', ({ admits }) => admits('11')],
    ['a reload', ({ exclusions }) => exclusions.recordReload()],
  ])('blocks no read after %s', (_, end) => {
    const setup = setUp()
    setup.exclude('10')
    setup.admits('9')
    end(setup)
    expect(setup.exclusions.isHiding()).toBe(false)
  })
})

it.each([
  ['9', undefined, 1],
  ['10', undefined, 0],
  ['20', 'deleted', 1],
])('dropPassed(%s), with the uid %s, keeps %i exclusions of version 10', (position, uid, size) => {
  const { exclusions, exclude } = setUp()
  exclude('10', uid)
  exclusions.dropPassed(position)
  expect(exclusions.size).toBe(size)
})

it('keeps the exclusions that were learned after a list was sent', () => {
  const { exclusions, admits } = setUp()
  const [before, after] = [createFact(A, CHANGED), createFact(A, CHANGED)]
  exclusions.add(after, '10')
  exclusions.add(before, '5')
  exclusions.dropBefore(after.sequence)
  expect(admits('9')).toBe(false)
  exclusions.dropBefore(after.sequence + 1)
  expect(admits('9')).toBe(true)
})
