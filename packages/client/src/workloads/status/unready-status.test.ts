import { describe, expect, it } from 'vitest'
import { readinessOf } from '../../index.ts'
import { judgeReadiness } from './readiness.ts'
import { BESIDE_READY, IN_ROW, WITHOUT_READY, findSign } from './unready-status.ts'

const thing = (status: unknown, apiVersion = 'example.com/v1') => ({
  apiVersion,
  kind: 'Thing',
  metadata: { name: 'a', generation: 2 },
  status,
})
const stateOf = (...args: Parameters<typeof thing>) => readinessOf(thing(...args)).state

/** Each condition is written as `Type=Status`, or `Type=Status@generation`. */
const having = (...texts: string[]) => ({
  conditions: texts.map((text) => {
    const [type, status, generation] = text.split(/[=@]/)
    return { type, status, ...(generation && { observedGeneration: Number(generation) }) }
  }),
})

const because = (type: string, reason: string) => ({ conditions: [{ type, status: 'False', reason }] })
const failure = (phase: string) => [{ phase }, `its phase is ${phase}`] as const

/** The statuses that have each sign, and the message. A status with two signs shows which has precedence. */
const CASES: Record<string, (readonly [object, string])[]> = {
  refusedSpec: [[having('Ready=True', 'Synced=False'), 'it has Synced=False']],
  badCondition: [
    [having('Available=False', 'Degraded=True'), 'it has Degraded=True'],
    [having('Available=False@1'), 'it has Available=False'],
    [{ ...having('Programmed=Unknown'), phase: 'Failed' }, 'it has Programmed=Unknown'],
  ],
  outdated: [
    [
      { parents: [having('Accepted=True@1', 'ResolvedRefs=True@1')] },
      'its condition Accepted describes an earlier generation',
    ],
    [having('Available=True@1', 'InstallFailed=True'), 'its condition Available describes an earlier generation'],
  ],
  badPart: [
    [having('InstallFailed=True'), 'it has InstallFailed=True'],
    [{ ...having('WorkersReady=False'), ingress: [having('Admitted=False')] }, 'it has WorkersReady=False'],
  ],
  refusedByParent: [
    [{ parents: [having('Accepted=True@2'), having('Accepted=False@2')] }, 'it has Accepted=False'],
    [{ ...having('Programmed=True@2'), listeners: [having('Programmed=Unknown@2')] }, 'it has Programmed=Unknown'],
    [{ ingress: [having('Admitted=False')], phase: 'Failed' }, 'it has Admitted=False'],
  ],
  badPhase: [
    [{ phase: 'Upgrading', ready: false }, 'its phase is Upgrading'],
    [{ state: 'in_progress' }, 'its state is in_progress'],
    [{ status: 'CreateFailed' }, 'its status is CreateFailed'],
    [{ clusterState: 'error' }, 'its clusterState is error'],
    [{ state: '{"error":"quota"}' }, 'its state is {"error":"quota"}'],
    [{ state: 'Not Ready' }, 'its state is Not Ready'],
    [{ status: 'Failed to reach the primary' }, 'its status is Failed to reach the primary'],
    ...['DiskFailure', 'NodeFailure', 'NODE_FAILURE', 'node-error', 'Node failed', 'NotificationFailed'].map(failure),
  ],
  falseFlag: [
    [{ ready: false, replicas: 3, readyReplicas: 1 }, 'its ready is false'],
    [{ ready: 'False' }, 'its ready is False'],
    [{ readyToUse: false }, 'its readyToUse is false'],
  ],
  fewReplicas: [
    [{ replicas: 3, availableReplicas: 2 }, 'it has 2 of 3 replicas ready'],
    [{ replicas: 3, readyReplicas: 1, availableReplicas: 3 }, 'it has 1 of 3 replicas ready'],
  ],
}

describe.each(Object.entries({ ...BESIDE_READY, ...WITHOUT_READY }))('the sign %s', (name, sign) => {
  it.each(CASES[name]!)('keeps the status %j progressing', (status, message) => {
    expect(findSign({ sign }, thing(status))).toBe(message)
    expect(readinessOf(thing(status))).toEqual({ state: 'progressing', message })
  })
})

/** A status, a cell as `name=text`, and the message. */
const ROW_CASES: Record<string, [object | undefined, string, string][]> = {
  noStatus: [[undefined, 'Phase=', 'no controller has written its status']],
  badCell: [
    [{}, 'Phase=NodeFailure', 'its column Phase shows NodeFailure'],
    [having('Failed=Unknown'), 'Status=Failed', 'its column Status shows Failed'],
    [having('Other=False'), 'Status=Failed', 'its column Status shows Failed'],
    [because('Provisioning', 'ProvisioningFailed'), 'Status=Provisioning', 'its column Status shows Provisioning'],
    [because('Progressing', 'ProgressDeadlineExceeded'), 'Status=Progressing', 'its column Status shows Progressing'],
    [{}, 'Status={"phase":"Failed"}', 'its column Status shows {"phase":"Failed"}'],
    [{}, 'Status={"ok":0,"failed":2}', 'its column Status shows {"ok":0,"failed":2}'],
    [having(), 'Ready=', 'its column Ready is empty'],
    [{}, 'Ready=1/3', 'its column Ready shows 1/3'],
  ],
}

function rowOf(object: object, cell: string) {
  const [name, text] = cell.split('=') as [string, string]
  return { object, cells: [{ name, text, type: 'string' }] }
}

describe.each(Object.entries(IN_ROW))("the row's sign %s", (name, sign) => {
  it.each(ROW_CASES[name]!)('keeps the status %j progressing with %s', (status, cell, detail) => {
    const row = rowOf(thing(status), cell)
    expect(findSign({ sign }, row.object, row)).toBe(detail)
    expect(judgeReadiness(row.object, row)).toEqual({ phase: 'progressing', basis: 'row', detail })
  })
})

it.each([
  [{ replicas: 0 }, having(), 'Ready='],
  [{ suspend: true }, having(), 'Ready='],
  [{}, having('Failed=False'), 'Status=Failed'],
  [{}, having('Progressing=False'), 'Status=Progressing'],
  [{}, because('Failed', 'NoError'), 'Status=Failed'],
  [{}, {}, 'Status={"failed":0}'],
  [{}, {}, 'Status={"errors": [], "failed": false}'],
  [{}, {}, 'Phase={"ok":3,"error":0}'],
])('with the spec %j and the status %j, the cell %s is no evidence', (spec, status, cell) => {
  const row = rowOf({ ...thing(status), spec }, cell)
  expect(judgeReadiness(row.object, row)).toMatchObject({ phase: 'complete', basis: 'nothing' })
})

it.each([
  { parents: [having('Accepted=True@2'), having('Accepted=False@1')] },
  { observedGeneration: 2, ...having('Available=True@1') },
  { history: [having('Failed=True')] },
  having('NoError=True', 'LastBackupFailed=True'),
  having('Available=True', 'ExporterReady=False'),
  having('WorkersNotReady=False'),
  { phase: 'Hibernated' },
  ...['NoErrors', 'NoError', 'NO_ERROR', 'NOERROR', 'no errors', 'NotDegraded', 'NoNodeFailure', 'NothingFailed'].map(
    (state) => ({
      state,
    }),
  ),
  { status: '{"failed":0}' },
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
