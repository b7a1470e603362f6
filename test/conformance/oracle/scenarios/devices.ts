// Tests Dynamic Resource Allocation: the device data that the scheduler and drivers write, and access to devices.
import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { del, get, ns, patch, post, put } from '../../engine/steps.ts'

const GROUP = '/apis/resource.k8s.io/v1'
const CLAIMS = `${GROUP}/namespaces/devices/resourceclaims`
const SLICES = `${GROUP}/resourceslices`
const TAINT_RULES = `${GROUP}/devicetaintrules`

const object = (kind: string, name: string, spec: object): object => ({
  apiVersion: 'resource.k8s.io/v1',
  kind,
  metadata: { name },
  spec,
})
const requests = (more: object = {}): object => ({
  devices: {
    requests: [
      { name: 'r', exactly: { deviceClassName: 'c', ...more } },
      { name: 'f', firstAvailable: [{ name: 's', deviceClassName: 'c' }] },
    ],
  },
})

const device = { driver: 'dra.example.com', pool: 'p', device: 'd' }
const uid = 'a671734a-e8e5-11e4-8fde-42010af09327'
const many = <T>(count: number, make: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))

/** An allocation of one device to the claim's request. */
const allocated = (result: object = {}, more: object = {}): object => ({
  allocation: { devices: { results: [{ request: 'r', ...device, ...result }], ...more } },
})
const withDeviceStatus = (more: object): object => ({ ...allocated(), devices: [{ ...device, ...more }] })
const pod = { resource: 'pods', name: 'a', uid: '1' }
const condition = (type: string): object => ({
  type,
  status: 'True',
  reason: 'Reason',
  message: '',
  lastTransitionTime: '2026-01-01T00:00:00Z',
})

const statuses: Readonly<Record<string, object>> = {
  'reserved-only': { reservedFor: [pod] },
  'reserved-twice': { ...allocated(), reservedFor: [pod, { ...pod, name: 'b' }] },
  'reserved-for-nobody': { ...allocated(), reservedFor: [{ resource: '', name: '', uid: '' }] },
  'reserved-for-many': { ...allocated(), reservedFor: many(257, (i) => ({ ...pod, uid: String(i) })) },
  ...Object.fromEntries(
    ['x', 'f/s', 'f/x', 'a/b/c', 'A', ''].map((request, i) => [`request-${i}`, allocated({ request })]),
  ),
  'no-device': allocated({ driver: '', pool: '', device: '' }),
  'device-names': allocated({ driver: 'A_b', pool: 'a//B', device: 'A' }),
  'long-names': allocated({ driver: 'a'.repeat(64), pool: 'a'.repeat(254) }),
  share: allocated({ shareID: uid }),
  'share-form': allocated({ shareID: uid.toUpperCase() }),
  tolerations: allocated({
    tolerations: [
      { key: 'a b', operator: 'Is', effect: 'Some' },
      { key: 'a', value: 'b c' },
    ],
  }),
  'binding-conditions': allocated({ bindingConditions: ['a'] }),
  'binding-failures': allocated({ bindingFailureConditions: ['a'] }),
  'binding-twice': allocated({ bindingConditions: ['a', 'a'], bindingFailureConditions: ['a', 'b c', 'b c'] }),
  'binding-many': allocated({ bindingConditions: ['a', 'b', 'c', 'd', 'e'], bindingFailureConditions: ['f'] }),
  'results-many': { allocation: { devices: { results: many(33, () => ({ request: 'r', ...device })) } } },
  'admin-access': allocated({ adminAccess: true }),
  'config-source': allocated({}, { config: [{ source: '', requests: ['q', 'r', 'r'] }, { source: 'Some' }] }),
  'config-opaque': allocated({}, { config: [{ source: 'FromClaim', opaque: { driver: 'a_b', parameters: [1] } }] }),
  'node-selector': { allocation: { devices: {}, nodeSelector: { nodeSelectorTerms: [] } } },
  'told-unallocated': { devices: [device] },
  'told-twice': { ...allocated(), devices: [device, device] },
  'told-other': withDeviceStatus({ device: 'e', shareID: 'q' }),
  'told-nameless': withDeviceStatus({ driver: '', pool: '', device: '' }),
  'told-conditions': withDeviceStatus({ conditions: [{ type: 'a' }, condition('a')] }),
  'told-many-conditions': withDeviceStatus({ conditions: many(9, (i) => condition(`a${i}`)) }),
  'told-data': withDeviceStatus({ data: { a: 'b' } }),
  'told-data-form': withDeviceStatus({ data: [1] }),
  'told-data-long': withDeviceStatus({ data: { a: 'b'.repeat(11_000) } }),
  'told-network': withDeviceStatus({
    networkData: {
      interfaceName: 'a'.repeat(257),
      hardwareAddress: 'a'.repeat(129),
      ips: ['1.2.3.4', '1.2.3.4/24', '1.2.3.4/24', 'fd00:0::1/64'],
    },
  }),
  'told-many-addresses': withDeviceStatus({ networkData: { ips: many(17, (i) => `1.2.3.${i}/24`) } }),
}

const slice = (spec: object): object =>
  object('ResourceSlice', 's', {
    driver: 'dra.example.com',
    nodeName: 'n',
    pool: { name: 'p', resourceSliceCount: 1 },
    ...spec,
  })
const one = (more: object): object => slice({ devices: [{ name: 'd', ...more }] })
const shared = (value: string, requestPolicy: object): object =>
  one({ allowMultipleAllocations: true, capacity: { memory: { value, requestPolicy } } })

const policies: Readonly<Record<string, object>> = {
  empty: {},
  'default-only': { default: '1Gi' },
  values: { default: '1Gi', validValues: ['1Gi', '2Gi'] },
  'values-unsorted': { default: '3Gi', validValues: ['2Gi', '1Gi'] },
  'values-without-default': { validValues: ['1Gi'] },
  'values-large': { default: '1Gi', validValues: ['1Gi', '20Gi', '1024Mi'] },
  'values-many': { default: '1', validValues: many(11, (i) => String(i + 1)) },
  'values-and-range': { default: '1Gi', validValues: ['1Gi'], validRange: { min: '1Gi' } },
  'range-without-default': { validRange: { min: '1Gi' } },
  'range-without-min': { default: '1Gi', validRange: {} },
  'range-large': { default: '1Gi', validRange: { min: '20Gi' } },
  'range-turned': { default: '1Gi', validRange: { min: '2Gi', max: '1Gi' } },
  'range-passed': { default: '20Gi', validRange: { min: '2Gi', max: '15Gi' } },
  'step-zero': { default: '1Gi', validRange: { min: '1Gi', step: '0' } },
  'step-large': { default: '1Gi', validRange: { min: '1Gi', step: '10Gi' } },
  'step-missed': { default: '2Gi', validRange: { min: '1Gi', max: '4Gi', step: '2Gi' } },
  'step-fraction': { default: '1200m', validRange: { min: '1', step: '500m' } },
  negative: { default: '-1', validRange: { min: '-1', step: '1' } },
}

const slices: Readonly<Record<string, object>> = {
  'driver-case': slice({ driver: 'Dra.example.com' }),
  'policy-unshared': one({ capacity: { memory: { value: '1', requestPolicy: { default: '1' } } } }),
  'binds-badly': one({ bindingConditions: ['a'], bindingFailureConditions: ['a'] }),
  'attributes-many': one({ attributes: Object.fromEntries(many(33, (i) => [`a${i}`, { int: i }])) }),
  'taints-many': one({ taints: many(17, () => ({ key: 'a', effect: 'None' })) }),
  'devices-many': slice({ devices: many(129, (i) => ({ name: `d${i}` })) }),
  'devices-tainted': slice({ devices: many(65, (i) => ({ name: `d${i}`, taints: [{ key: 'a', effect: 'None' }] })) }),
  'devices-empty': slice({ devices: [], sharedCounters: [{ name: 'c', counters: { a: { value: '1' } } }] }),
}

const dry = (path: string): string => `${path}?dryRun=All`
const status = (id: string, value: object, query = ''): RequestStep =>
  patch(id, `${CLAIMS}/claim/status${query}`, 'merge', { status: value })

export default [
  {
    name: 'claim-status',
    about: 'What the status of a ResourceClaim must be, and when it may change',
    steps: [
      ns('devices'),
      post('claim', CLAIMS, object('ResourceClaim', 'claim', requests())),
      ...Object.entries(statuses).map(([id, value]) => status(id, value, '?dryRun=All')),
      status('allocate', { ...withDeviceStatus({ conditions: [condition('Ready')] }), reservedFor: [pod] }),
      status('other-device', allocated({ device: 'e' })),
      status('deallocate', { allocation: null, reservedFor: null }),
      post('claim-for-admins', CLAIMS, object('ResourceClaim', 'admins', requests({ adminAccess: true }))),
      patch('namespace-of-admins', '/api/v1/namespaces/devices', 'merge', {
        metadata: { labels: { 'resource.kubernetes.io/admin-access': 'true' } },
      }),
      post('claim-of-admins', CLAIMS, object('ResourceClaim', 'admins', requests({ adminAccess: true }))),
      status('result-of-admins', allocated({ adminAccess: true })),
    ],
  },
  {
    name: 'device-capacities',
    about: 'What drivers may say of devices that requests share, and of all others',
    steps: [
      ...Object.entries(policies).map(([id, policy]) => post(id, dry(SLICES), shared('10Gi', policy))),
      ...Object.entries(slices).map(([id, body]) => post(id, dry(SLICES), body)),
      post('slice', SLICES, shared('10Gi', policies['values']!)),
      get('by-pool', `${SLICES}?fieldSelector=spec.pool.name%3Dp`),
      put('same-capacity', `${SLICES}/s`, shared('10Gi', policies['values']!)),
      put('other-capacity', `${SLICES}/s`, shared('10Gi', policies['values-unsorted']!)),
      post('taint-rule', TAINT_RULES, object('DeviceTaintRule', 'r', { taint: { key: 'a', effect: 'NoSchedule' } })),
      patch('other-effect', `${TAINT_RULES}/r`, 'merge', { spec: { taint: { effect: 'NoExecute' } } }),
      patch('many-conditions', `${TAINT_RULES}/r/status`, 'merge', {
        status: { conditions: many(9, (i) => condition(`a${i}`)) },
      }),
      del('taint-rule-gone', `${TAINT_RULES}/r`),
    ],
  },
] satisfies readonly Scenario[]
