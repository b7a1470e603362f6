import { expect, it } from 'vitest'
import { readinessOf } from '../../index.ts'

const stateOf = (status: unknown, apiVersion = 'example.com/v1') =>
  readinessOf({ apiVersion, kind: 'Thing', metadata: { name: 'a', generation: 2 }, status }).state

/** Each condition is written as `Type=Status`, or `Type=Status@generation`. */
const having = (...texts: string[]) => ({
  conditions: texts.map((text) => {
    const [type, status, generation] = text.split(/[=@]/)
    return { type, status, ...(generation && { observedGeneration: Number(generation) }) }
  }),
})

it.each([
  { parents: [having('Accepted=True@1', 'ResolvedRefs=True@1')] },
  { parents: [having('Accepted=True@2'), having('Accepted=False@2')] },
  { ...having('Programmed=True@2'), listeners: [having('Programmed=Unknown@2')] },
  { ingress: [having('Admitted=False')] },
  having('Available=True@1'),
  having('InstallFailed=True'),
  having('WorkersReady=False'),
  having('Ready=True', 'Synced=False'),
  { phase: 'Upgrading' },
  { state: 'in_progress' },
  { status: 'CreateFailed' },
  { clusterState: 'error' },
  { state: 'Not Ready' },
  { status: 'Failed to reach the primary' },
  { ready: false },
  { ready: 'False' },
  { readyToUse: false },
  { replicas: 3, availableReplicas: 2 },
])('a custom resource with the status %j is progressing', (status) => {
  expect(stateOf(status)).toBe('progressing')
})

it.each([
  { parents: [having('Accepted=True@2'), having('Accepted=False@1')] },
  { observedGeneration: 2, ...having('Available=True@1') },
  { history: [having('Failed=True')] },
  having('NoError=True', 'LastBackupFailed=True'),
  having('Available=True', 'ExporterReady=False'),
  having('WorkersNotReady=False'),
  { phase: 'Hibernated' },
  { state: 'NoErrors' },
  { phase: 'Running', backupStatus: 'Failed' },
  { lastState: 'Failed' },
  { status: 'Synced 12 objects, 0 errors' },
  { state: '0 failed' },
  { replicas: 5, readyReplicas: 2, allocatedReplicas: 3 },
  { ready: 0 },
  { replicas: 3 },
  { conditions: [null, 5], parents: [null, { conditions: 'none' }] },
  'Failed',
  null,
])('the status %j is no evidence', (status) => {
  expect(stateOf(status)).toBe('unknown')
})

it.each([
  { phase: 'Failed', ready: false, ...having('Ready=True', 'Degraded=True') },
  { conditions: [...having('Ready=True').conditions, { type: 'Synced', status: 'False', reason: 'ReconcilePaused' }] },
])('Ready=True overrules the rest of %j', (status) => {
  expect(stateOf(status)).toBe('ready')
})

it.each([{ suspend: true }, { replicas: 0 }])('expects a part to be unready with the spec %j', (spec) => {
  const object = { apiVersion: 'example.com/v1', kind: 'Thing', spec, status: having('WorkersReady=False') }
  expect(readinessOf(object).state).toBe('unknown')
})

it('has no such signs for a built-in kind', () => {
  expect(stateOf({ phase: 'Pending' }, 'storage.k8s.io/v1')).toBe('unknown')
})
