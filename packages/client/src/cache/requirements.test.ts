import { expect, it } from 'vitest'
import { UNKNOWN } from '../session/observations.ts'
import { MAX_REQUIREMENTS, type RequiredState, type Requirement, Requirements } from './requirements.ts'
import { objectRef } from './store.ts'

function filled(stateOf: (sequence: number) => RequiredState, metUntil = 0) {
  const requirements = new Requirements(({ sequence }) => sequence <= metUntil)
  for (let sequence = 1; sequence <= MAX_REQUIREMENTS + 1; sequence++) {
    requirements.add({ ref: objectRef(`a${sequence}`), state: stateOf(sequence), origin: 'write', sequence })
  }
  return requirements.unmet()
}

const sequence = MAX_REQUIREMENTS + 1

it('merges too many versions into the newest, and too many deletions into one unknown change', () => {
  expect(filled((at) => ({ kind: 'version', version: String(at) }))).toMatchObject([
    { ref: undefined, state: { version: String(sequence) }, sequence },
  ])
  expect(filled(() => ({ kind: 'gone' }))).toMatchObject([{ ref: undefined, state: { kind: 'unknown' }, sequence }])
})

it('does not count met requirements towards the limit', () => {
  expect(filled(() => ({ kind: 'gone' }), MAX_REQUIREMENTS)).toMatchObject([{ ref: { name: `a${sequence}` } }])
})

const ref = objectRef('a')
const version = (at: number, isSelected?: boolean): RequiredState => ({
  kind: 'version',
  version: `${at}`,
  uid: 'u',
  isSelected,
})
const gone = (uid?: string): RequiredState => ({ kind: 'gone', uid })

/** Adds one requirement after another, numbered from 1, and returns the unmet ones. */
function after(...added: (Partial<Requirement> & { readonly currentAt?: number })[]): Requirement[] {
  const requirements = new Requirements(() => false)
  for (const [index, { currentAt, ...fields }] of added.entries()) {
    requirements.add({ ref, state: UNKNOWN, origin: 'read', sequence: index + 1, ...fields }, currentAt)
  }
  return requirements.unmet()
}

it.each<[RequiredState, RequiredState, number, number[]]>([
  [version(5, true), version(6, true), 0, [2]],
  [version(6, true), version(5, true), 0, [1]],
  [version(6, true), version(5, true), 1, [1, 2]],
  [version(6, true), version(5, true), 2, [2]],
  [version(5), version(6), 0, [2]],
  [version(5, true), version(6), 2, [1, 2]],
  [version(5, true), gone('u'), 0, [2]],
  [version(5, true), gone('other'), 0, [1, 2]],
  [version(5, true), gone(), 2, [1, 2]],
  [version(5), gone(), 2, [2]],
  [gone('u'), version(5, true), 0, [1]],
  [gone('other'), version(5, true), 0, [1, 2]],
  [gone('u'), UNKNOWN, 2, [1, 2]],
  [gone(), gone(), 0, [1, 2]],
  [gone(), version(5, true), 0, [1, 2]],
  [UNKNOWN, UNKNOWN, 0, [2]],
  [version(5), UNKNOWN, 0, [2]],
  [UNKNOWN, version(5, true), 0, [1, 2]],
  [UNKNOWN, version(5, true), 2, [2]],
])('after %j and then %j, current at %i, keeps the requirements %j', (first, second, currentAt, kept) => {
  expect(after({ state: first }, { state: second, currentAt }).map((each) => each.sequence)).toEqual(kept)
})

it('keeps a write that a read implies, because waitForSession omits some reads', () => {
  expect(after({ state: version(6) }, { state: version(5), origin: 'write' })).toHaveLength(2)
})

it('passes the origin of a write and its undelivered version on to the requirement that replaces it', () => {
  const unselected = [{ state: version(6, false) }, { state: version(7, false) }]
  expect(after({ state: version(5, true), origin: 'write' }, ...unselected)).toMatchObject([
    { sequence: 3, origin: 'write', dueVersion: '5' },
  ])
  expect(after({ ...unselected[0], origin: 'lookup' }, unselected[1]!)).toMatchObject([
    { origin: 'read', dueVersion: undefined },
  ])
})

it('keeps one requirement of the collection for each origin and kind, with the newest version', () => {
  const added = [
    { state: version(6) },
    { state: gone() },
    { state: version(4), origin: 'write' as const },
    { state: version(5) },
  ]
  expect(after(...added.map((each) => ({ ...each, ref: undefined })))).toMatchObject([
    { sequence: 2, state: UNKNOWN },
    { sequence: 3, state: version(4) },
    { sequence: 4, state: version(6) },
  ])
})

it('forgets a requirement of the collection once it is met', () => {
  const requirements = new Requirements(() => true)
  requirements.add({ ref: undefined, state: UNKNOWN, origin: 'write', sequence: 1 })
  expect(requirements.unmet()).toEqual([])
})
