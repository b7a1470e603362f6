import { expect, it } from 'vitest'
import { describeState, hasCondition } from './object-state.ts'

const READY = { type: 'Ready', status: 'True' } as const

it.each([
  [{ conditions: [{ type: 'ready', status: true }] }, true],
  [{ conditions: [null, READY] }, true],
  [{ conditions: [READY], observedGeneration: 2 }, true],
  [{ conditions: [READY], observedGeneration: 1 }, false],
  [{ conditions: [{ ...READY, observedGeneration: 2 }], observedGeneration: 1 }, true],
  [{ conditions: [{ ...READY, observedGeneration: 1 }], observedGeneration: 2 }, false],
  [{ conditions: [{ ...READY, status: 'False' }] }, false],
  [{ conditions: { Ready: 'True' } }, false],
  [null, false],
])('at generation 2, the status %j is Ready: %s', (status, isReady) => {
  expect(hasCondition({ metadata: { generation: 2 }, status: status as {} }, 'Ready', 'True')).toBe(isReady)
})

it.each([
  [{}, 'it exists, with no phase or conditions'],
  [{ metadata: { deletionTimestamp: 'now' } }, 'terminating, finalizers: none'],
  [{ metadata: { deletionTimestamp: 'now', finalizers: ['a', 'b'] } }, 'terminating, finalizers: a, b'],
  [
    {
      status: {
        phase: 'Pending',
        initContainerStatuses: [{ name: 'init', state: { waiting: {} } }],
        containerStatuses: [{ name: 'new' }, { name: 'app', state: { waiting: { reason: 'ErrImagePull' } } }],
      },
    },
    'last phase: Pending; container init: waiting; container app: ErrImagePull',
  ],
  [
    {
      metadata: { generation: 2 },
      status: {
        conditions: [READY, { ...READY, type: 'Synced', reason: 'Done', message: 'ok', observedGeneration: 1 }],
      },
    },
    'Ready=True; Synced=True: Done: ok: outdated',
  ],
])('describes %j', (object, description) => {
  expect(describeState(object)).toBe(description)
})

it('shortens a condition, and removes control characters', () => {
  const conditions = [{ type: 'A', status: 'False', message: `a\r\n${'b'.repeat(600)}`, observedGeneration: 1 }]
  expect(describeState({ metadata: { generation: 2 }, status: { phase: 'c\nd', conditions } })).toBe(
    `last phase: c d; A=False: a ${'b'.repeat(489)}…: outdated`,
  )
})

it("names the finalizers in a terminating Namespace's spec", () => {
  const metadata = { deletionTimestamp: '2020-01-01T00:00:00Z', finalizers: ['example.com/a'] }
  const namespace = { kind: 'Namespace', metadata, spec: { finalizers: ['kubernetes'] } }
  expect(describeState(namespace)).toBe('terminating, finalizers: example.com/a, kubernetes')
})
