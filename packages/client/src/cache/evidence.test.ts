import { describe, expect, it } from 'vitest'
import { item } from '../../test/manual-server.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { UNKNOWN, nextSequence } from '../session/observations.ts'
import { Checkpoint } from './checkpoint.ts'
import { Evidence } from './evidence.ts'
import type { RequiredState, Requirement } from './requirements.ts'
import { Store, objectRef } from './store.ts'

const ref = objectRef('a', 'default')
const { signal } = new AbortController()
const listOf = (version: number, items: KubeObject[]) => ({ metadata: { resourceVersion: String(version) }, items })
const checkpoint = (version: number, items: KubeObject[]) => new Checkpoint(listOf(version, items), nextSequence())
const at = (version: number, more: object = {}): RequiredState => ({
  kind: 'version',
  version: String(version),
  ...more,
})
const gone = (more: object = {}): RequiredState => ({ kind: 'gone', ...more })

function required(state: RequiredState, more: Partial<Requirement> = {}): Requirement {
  return { ref, state, origin: 'write', sequence: nextSequence(), ...more }
}

/** A store that was loaded at version 10. */
function loaded(items: KubeObject[], hasSelector = false) {
  const store = new Store('default', {}, { onAdd() {}, onUpdate() {}, onDelete() {} })
  const evidence = new Evidence(store, hasSelector)
  evidence.beginLoad(true)
  store.replace(listOf(10, items), signal)
  evidence.endLoad()
  const add = (object: KubeObject) => store.apply({ type: 'ADDED', object }, signal)
  return { store, evidence, add }
}

it.each([
  [at(10), 'met'],
  [at(11), 'undecided'],
  [at(11, { uid: 'uid-a' }), 'due'],
  [at(11, { isSelected: false }), 'due'],
  [UNKNOWN, 'undecided'],
  [gone(), 'undecided'],
  [gone({ uid: 'uid-a' }), 'due'],
  [gone({ staleUid: 'uid-a' }), 'due'],
  [gone({ uid: 'earlier', version: '3' }), 'met'],
  [gone({ uid: 'later', version: '12' }), 'due'],
  [gone({ uid: 'other' }), 'undecided'],
])('judges %j as %s if the store has the object', (state, verdict) => {
  expect(loaded([item('a', 5)]).evidence.judge(required(state))).toBe(verdict)
})

it.each<[RequiredState, boolean, string, string]>([
  [at(11, { uid: 'uid-a' }), true, 'undecided', 'undecided'],
  [at(11, { isSelected: true }), true, 'due', 'due'],
  [at(11, { isSelected: false }), true, 'met-for-now', 'met-for-now'],
  [at(11, { isSelected: false }), false, 'met-for-now', 'met-for-now'],
  [UNKNOWN, false, 'undecided', 'undecided'],
  [gone(), false, 'met-for-now', 'undecided'],
  [gone({ version: '9' }), false, 'met', 'met'],
  [gone({ version: '9' }), true, 'met-for-now', 'met-for-now'],
  [gone({ version: '11' }), false, 'met-for-now', 'due'],
])(
  'judges %j of an absent object (selector: %s) as %s, and as %s if it must last',
  (state, hasSelector, ...verdicts) => {
    const { evidence } = loaded([], hasSelector)
    expect([{}, { isLasting: true }].map((access) => evidence.judge(required(state), access))).toEqual(verdicts)
  },
)

it('waits for a superseded version that is still in flight, but not for a 404 that was only read', () => {
  const { evidence } = loaded([], true)
  const judge = (requirement: Requirement) => evidence.judge(requirement, { isLasting: true })
  expect(judge(required(at(12, { isSelected: false }), { dueVersion: '11' }))).toBe('due')
  expect(judge(required(gone(), { origin: 'read' }))).toBe('met-for-now')
})

it('knows a deletion whose event came before its response, and does not match missing uids', () => {
  const { store, evidence, add } = loaded([item('a', 5)])
  store.apply({ type: 'DELETED', object: item('a', 11) }, signal)
  expect(evidence.judge(required(gone({ uid: 'uid-a' })))).toBe('met')
  add(item('a', 12, { uid: undefined }))
  expect(evidence.judge(required(gone()))).toBe('undecided')
})

it('counts only a load of the most recent state as covering earlier requirements', () => {
  const { evidence } = loaded([])
  const requirement = required(UNKNOWN)
  const verdicts = [false, true].map((isMostRecent) => {
    evidence.beginLoad(isMostRecent)
    evidence.endLoad()
    return evidence.judge(requirement)
  })
  evidence.reset()
  expect([...verdicts, evidence.judge(requirement), evidence.isLoaded]).toEqual(['undecided', 'met', 'due', false])
})

describe('exclude', () => {
  it.each([
    ['an unselected version', at(12, { uid: 'uid-a', isSelected: false }), 1],
    ['a deletion', gone({ uid: 'uid-a', version: '12' }), 0],
  ])('makes %s last', (_, state, sizeAfterNewerVersion) => {
    const { store, evidence, add } = loaded([], true)
    const requirement = required(state)
    expect(evidence.exclude(requirement)).toBe(true)
    add(item('a', 11))
    expect([evidence.judge(requirement), store.size, evidence.upperBound]).toEqual(['met', 0, undefined])
    add(item('a', 13))
    expect(store.size).toBe(sizeAfterNewerVersion)
    evidence.beginLoad(true)
    expect(store.exclusions.size).toBe(0)
  })

  it.each<[string, RequiredState, Partial<Requirement>]>([
    ['a collection', at(12), { ref: undefined }],
    ['an unknown state', UNKNOWN, {}],
    ['a selected version', at(12, { isSelected: true }), {}],
    ['an object with an event in flight', at(12, { isSelected: false }), { dueVersion: '11' }],
    ['a 404', gone(), {}],
  ])('hides nothing for %s', (_, state, more) => {
    const { store, evidence } = loaded([], true)
    expect([evidence.exclude(required(state, more)), store.exclusions.size]).toEqual([false, 0])
  })
})

describe('a checkpoint', () => {
  it('decides the requirements that it follows or whose version it has, and settles the objects that agree', () => {
    const { evidence } = loaded([item('a', 5), item('b', 6)])
    const earlier = required(UNKNOWN, { ref: undefined })
    evidence.addCheckpoint(checkpoint(20, [item('a', 5), item('b', 15), item('c', 16)]))
    const verdicts = ['a', 'b', 'c', 'd'].map((name) => evidence.judge(earlier, { ref: objectRef(name, 'default') }))
    expect(verdicts).toEqual(['met-for-now', 'due', 'due', 'met-for-now'])
    const later = [UNKNOWN, at(20), at(21)].map((state) => evidence.judge(required(state, { ref: undefined })))
    expect([later, evidence.upperBound]).toEqual([['undecided', 'due', 'undecided'], '20'])
  })

  it.each([
    ['the same objects', 20, [item('a', 5), item('b', 6)], '20'],
    ['a newer object', 20, [item('a', 5), item('b', 15)], '10'],
    ['a deletion', 20, [item('a', 5)], '10'],
    ['another object', 20, [item('a', 5), item('c', 6)], '10'],
  ])('with %s at %i leaves the store at the right version', (_, version, items, expected) => {
    const { store, evidence } = loaded([item('a', 5), item('b', 6)])
    evidence.addCheckpoint(checkpoint(version, items))
    evidence.passCheckpoints()
    expect(store.resourceVersion).toBe(expected)
  })

  it('is passed once the watch is beyond it, which ends earlier exclusions', () => {
    const { store, evidence, add } = loaded([])
    const requirement = required(UNKNOWN)
    store.exclusions.add('default/x', nextSequence(), '11', undefined)
    evidence.addCheckpoint(checkpoint(12, [item('a', 12)]))
    evidence.passCheckpoints()
    expect(evidence.judge(requirement)).toBe('due')
    add(item('b', 13))
    evidence.passCheckpoints()
    expect([evidence.judge(requirement), store.exclusions.size]).toEqual(['met', 0])
  })

  it('is kept if it is the oldest or the newest', () => {
    const { evidence, add } = loaded([])
    const requirements = [11, 12, 13].map((version) => {
      const requirement = required(UNKNOWN)
      evidence.addCheckpoint(checkpoint(version, [item('a', version)]))
      return requirement
    })
    add(item('a', 12))
    evidence.passCheckpoints()
    expect(requirements.map((each) => evidence.judge(each))).toEqual(['met', 'due', 'due'])
  })

  it('is not passed during a load, and is dropped by a later one', () => {
    const { store, evidence } = loaded([])
    evidence.addCheckpoint(checkpoint(20, []))
    evidence.beginLoad(true)
    evidence.passCheckpoints()
    evidence.endLoad()
    evidence.passCheckpoints()
    expect([store.resourceVersion, evidence.upperBound]).toEqual(['10', '10'])
  })
})
