import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { get, ns, patch, post, put } from '../../engine/steps.ts'

/** Returns a kind's collection path, and a function that builds an object from a name and its top-level fields. */
function kindOf(
  path: string,
  kind: string,
): { readonly path: string; readonly body: (name: string, fields: object) => object } {
  const [, , group, version] = path.split('/')
  return {
    path,
    body: (name, fields) => ({ apiVersion: `${group}/${version}`, kind, metadata: { name }, ...fields }),
  }
}

type Kind = ReturnType<typeof kindOf>

/** Creates one object for each case, named after the case. */
const creates = ({ path, body }: Kind, cases: Readonly<Record<string, object>>): RequestStep[] =>
  Object.entries(cases).map(([name, fields]) => post(name, path, body(name, fields)))

const specs = (cases: Readonly<Record<string, object>>): Record<string, object> =>
  Object.fromEntries(Object.entries(cases).map(([name, spec]) => [name, { spec }]))

/** Sends one merge patch for each case to the object called `name`. */
const changes = ({ path }: Kind, name: string, cases: Readonly<Record<string, object>>): RequestStep[] =>
  Object.entries(cases).map(([id, change]) => patch(id, `${path}/${name}`, 'merge', change))

const long = (length: number): string => 'a'.repeat(length)

const flowSchemas = kindOf('/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas', 'FlowSchema')
const everyone = [{ kind: 'Group', group: { name: '*' } }]
const resourceRule = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] }
const flow = {
  matchingPrecedence: 500,
  priorityLevelConfiguration: { name: 'global-default' },
  distinguisherMethod: { type: 'ByUser' },
  rules: [{ subjects: everyone, resourceRules: [resourceRule] }],
}
const flowRule = (rule: object): object => ({ ...flow, rules: [{ subjects: everyone, ...rule }] })
const subject = (...subjects: object[]): object => ({ ...flow, rules: [{ subjects, resourceRules: [resourceRule] }] })

const levels = kindOf('/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations', 'PriorityLevelConfiguration')
const queuing = { queues: 64, handSize: 6, queueLengthLimit: 50 }
const queue = (more: object): object => ({
  type: 'Limited',
  limited: { limitResponse: { type: 'Queue', queuing: { ...queuing, ...more } } },
})

const cidrs = kindOf('/apis/networking.k8s.io/v1/servicecidrs', 'ServiceCIDR')
const addresses = kindOf('/apis/networking.k8s.io/v1/ipaddresses', 'IPAddress')
const parent = { resource: 'services', namespace: 'default', name: 'a' }

const csiNodes = kindOf('/apis/storage.k8s.io/v1/csinodes', 'CSINode')
const driver = { name: 'csi.example.com', nodeID: 'n', topologyKeys: ['example.com/zone'], allocatable: { count: 3 } }
const capacities = kindOf('/apis/storage.k8s.io/v1/namespaces/k-rare/csistoragecapacities', 'CSIStorageCapacity')
const attachments = kindOf('/apis/storage.k8s.io/v1/volumeattachments', 'VolumeAttachment')
const attachment = { attacher: 'csi.example.com', nodeName: 'n', source: { persistentVolumeName: 'v' } }
/** Builds a VolumeAttachment spec with an inline volume instead of a reference to a PersistentVolume. */
const inline = (volume: object): object => ({
  ...attachment,
  source: {
    inlineVolumeSpec: {
      accessModes: ['ReadWriteOnce'],
      csi: { driver: 'csi.example.com', volumeHandle: 'h' },
      ...volume,
    },
  },
})
const csiDrivers = kindOf('/apis/storage.k8s.io/v1/csidrivers', 'CSIDriver')

const migrations = kindOf('/apis/storagemigration.k8s.io/v1/storageversionmigrations', 'StorageVersionMigration')
const condition = (type: string, status: string): object => ({
  type,
  status,
  reason: 'Reason',
  message: '',
  lastTransitionTime: '2026-01-01T00:00:00Z',
})
const bindings = kindOf(
  '/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings',
  'MutatingAdmissionPolicyBinding',
)
const rule = { apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] }

const selfReview = (resourceAttributes: object): object => ({
  apiVersion: 'authorization.k8s.io/v1',
  kind: 'SelfSubjectAccessReview',
  spec: { resourceAttributes: { verb: 'list', resource: 'pods', ...resourceAttributes } },
})

const classes = kindOf('/apis/resource.k8s.io/v1/deviceclasses', 'DeviceClass')
const cel = (expression: string): object => ({ cel: { expression } })
const claims = kindOf('/apis/resource.k8s.io/v1/namespaces/k-rare/resourceclaims', 'ResourceClaim')
const templates = kindOf('/apis/resource.k8s.io/v1/namespaces/k-rare/resourceclaimtemplates', 'ResourceClaimTemplate')
const taintRules = kindOf('/apis/resource.k8s.io/v1/devicetaintrules', 'DeviceTaintRule')
const request = { name: 'r', exactly: { deviceClassName: 'c' } }
const exactly = (more: object): object => ({
  devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'c', ...more } }] },
})
const claim = (more: object): object => ({ devices: { requests: [request], ...more } })
const slices = kindOf('/apis/resource.k8s.io/v1/resourceslices', 'ResourceSlice')
const slice = { driver: 'dra.example.com', nodeName: 'n', pool: { name: 'p', resourceSliceCount: 1, generation: 1 } }
const device = (more: object): object => ({ ...slice, devices: [{ name: 'd', ...more }] })

export default [
  {
    name: 'flowschemas',
    about: 'What a FlowSchema must be',
    steps: [
      ...creates(
        flowSchemas,
        specs({
          whole: flow,
          precedence: { ...flow, matchingPrecedence: -1 },
          'precedence-high': { ...flow, matchingPrecedence: 10_001 },
          'precedence-exempt': { ...flow, matchingPrecedence: 1 },
          distinguisher: { ...flow, distinguisherMethod: { type: 'ByMood' } },
          'level-name': { ...flow, priorityLevelConfiguration: { name: 'A_b' } },
          'level-missing': { ...flow, priorityLevelConfiguration: {} },
          'no-rules': { priorityLevelConfiguration: { name: 'global-default' } },
          'rule-empty': { ...flow, rules: [{}] },
          'rule-without-subjects': { ...flow, rules: [{ resourceRules: [resourceRule] }] },
          'subject-kind': subject({ kind: 'Robot' }),
          'subject-user': subject({ kind: 'User' }, { kind: 'User', user: { name: '' }, group: { name: 'g' } }),
          'subject-group': subject({ kind: 'Group' }, { kind: 'Group', group: { name: '' }, user: { name: 'u' } }),
          'subject-account': subject(
            { kind: 'ServiceAccount' },
            { kind: 'ServiceAccount', serviceAccount: { name: 'A_b', namespace: '' }, user: { name: 'u' } },
            { kind: 'ServiceAccount', serviceAccount: { name: '*', namespace: 'A_b' }, group: { name: 'g' } },
          ),
          'resource-rule-empty': flowRule({ resourceRules: [{}] }),
          'resource-rule-stars': flowRule({
            resourceRules: [
              { verbs: ['*', 'get'], apiGroups: ['*', ''], resources: ['*', 'pods'], namespaces: ['*', 'a'] },
            ],
          }),
          'resource-rule-verbs': flowRule({ resourceRules: [{ ...resourceRule, verbs: ['get', 'fetch'] }] }),
          'resource-rule-namespaces': flowRule({ resourceRules: [{ ...resourceRule, namespaces: ['A_b'] }] }),
          'path-rule-empty': flowRule({ nonResourceRules: [{}] }),
          'path-rule-stars': flowRule({
            nonResourceRules: [{ verbs: ['*', 'get'], nonResourceURLs: ['*', '/a'] }],
          }),
          'path-rule-paths': flowRule({
            nonResourceRules: [
              { verbs: ['fetch'], nonResourceURLs: ['', '/', 'a', '/a b', '/a//b', '/a*', '/*/*', '/a/*'] },
            ],
          }),
        }),
      ),
      ...changes(flowSchemas, 'whole', {
        'change-refused': { spec: { matchingPrecedence: 20_000 } },
      }),
      patch('catch-all', `${flowSchemas.path}/catch-all`, 'merge', { spec: { matchingPrecedence: 9000 } }),
      patch('status', `${flowSchemas.path}/whole/status`, 'merge', {
        status: { conditions: [{ type: 'A' }, { type: '' }] },
      }),
    ],
  },
  {
    name: 'prioritylevels',
    about: 'What a PriorityLevelConfiguration must be',
    steps: [
      ...creates(
        levels,
        specs({
          whole: queue({}),
          type: { type: 'Nope' },
          'type-missing': {},
          exempt: { type: 'Exempt' },
          'limited-missing': { type: 'Limited' },
          'exempt-in-limited': { ...queue({}), exempt: { lendablePercent: 5 } },
          numbers: {
            type: 'Limited',
            limited: {
              nominalConcurrencyShares: -1,
              lendablePercent: 101,
              borrowingLimitPercent: -1,
              limitResponse: { type: 'Reject' },
            },
          },
          response: { type: 'Limited', limited: { limitResponse: { type: 'Wait' } } },
          'response-missing': { type: 'Limited', limited: {} },
          'queuing-missing': { type: 'Limited', limited: { limitResponse: { type: 'Queue' } } },
          'queuing-in-reject': { type: 'Limited', limited: { limitResponse: { type: 'Reject', queuing } } },
          negative: queue({ queues: -1, handSize: -1, queueLengthLimit: -1 }),
          queues: queue({ queues: 10_000_001 }),
          'hand-size': queue({ queues: 4 }),
          entropy: queue({ queues: 1_000_000, handSize: 8 }),
        }),
      ),
      ...changes(levels, 'whole', { change: { spec: { limited: { lendablePercent: 200 } } } }),
      patch('exempt-limited', `${levels.path}/exempt`, 'merge', { spec: { exempt: { lendablePercent: 101 } } }),
      patch('exempt-type', `${levels.path}/exempt`, 'merge', { spec: queue({}) }),
      patch('catch-all', `${levels.path}/catch-all`, 'merge', { spec: { limited: { lendablePercent: 1 } } }),
    ],
  },
  {
    name: 'service-networks',
    about: 'What ServiceCIDRs and IPAddresses must be, and that they stay so',
    steps: [
      ...creates(
        cidrs,
        specs({
          whole: { cidrs: ['10.1.0.0/16'] },
          none: { cidrs: [] },
          three: { cidrs: ['10.1.0.0/16', 'fd00::/64', '10.2.0.0/16'] },
          forms: { cidrs: ['10.1.0.1/16', 'fd00:0::/64'] },
          text: { cidrs: ['x'] },
          family: { cidrs: ['10.1.0.0/16', '10.2.0.0/16'] },
        }),
      ),
      ...changes(cidrs, 'whole', {
        'other-network': { spec: { cidrs: ['10.2.0.0/16'] } },
        'no-network': { spec: { cidrs: [] } },
        'same-family': { spec: { cidrs: ['10.1.0.0/16', '10.2.0.0/16'] } },
        'second-family': { spec: { cidrs: ['10.1.0.0/16', 'fd00::/64'] } },
        'one-again': { spec: { cidrs: ['10.1.0.0/16'] } },
      }),
      ...creates(
        addresses,
        specs({
          '10.1.0.1': { parentRef: parent },
          '10.1.0.2': {},
          '10.1.0.3': { parentRef: {} },
          '10.1.0.4': { parentRef: { group: 'A_b', resource: 'a/b', namespace: 'a%', name: '..' } },
          '10.1.0.05': { parentRef: parent },
        }),
      ),
      ...changes(addresses, '10.1.0.1', { 'other-parent': { spec: { parentRef: { name: 'b' } } } }),
    ],
  },
  {
    name: 'csi-objects',
    about: 'What the objects of CSI drivers must be, and what of them stays',
    steps: [
      ns('k-rare'),
      ...creates(
        csiNodes,
        specs({
          whole: { drivers: [driver] },
          empty: { drivers: [{}] },
          twice: { drivers: [driver, driver] },
          long: { drivers: [{ ...driver, name: long(64), nodeID: long(193) }] },
          values: { drivers: [{ ...driver, name: 'a_b', allocatable: { count: -1 } }] },
          keys: { drivers: [{ ...driver, topologyKeys: ['', 'a', 'a', '/'] }] },
        }),
      ),
      ...changes(csiNodes, 'whole', {
        'other-node': { spec: { drivers: [{ ...driver, nodeID: 'm' }] } },
        'other-count': { spec: { drivers: [{ ...driver, allocatable: { count: 4 } }] } },
      }),
      ...creates(capacities, {
        capacity: { storageClassName: 'c', capacity: '1Gi', nodeTopology: { matchLabels: { a: 'b' } } },
        'capacity-negative': { storageClassName: 'c', capacity: '-1Gi' },
        'capacity-class': { storageClassName: 'A_b' },
        'capacity-topology': {
          storageClassName: 'c',
          nodeTopology: { matchExpressions: [{ key: 'a', operator: 'Is' }] },
        },
      }),
      ...changes(capacities, 'capacity', {
        'capacity-grows': { capacity: '2Gi' },
        'capacity-other-class': { storageClassName: 'd' },
        'capacity-other-topology': { nodeTopology: { matchLabels: { a: 'c' } } },
      }),
      ...creates(
        attachments,
        specs({
          attachment,
          'attachment-names': { attacher: 'a_b', nodeName: 'A_b', source: { persistentVolumeName: 'A_b' } },
          'attachment-long': { ...attachment, attacher: long(64) },
          'attachment-empty-name': { ...attachment, source: { persistentVolumeName: '' } },
          'attachment-two': {
            ...attachment,
            source: { persistentVolumeName: 'v', inlineVolumeSpec: { hostPath: { path: '/a' } } },
          },
        }),
      ),
      ...creates(
        attachments,
        specs({
          'attachment-inline': inline({}),
          'attachment-inline-empty': { ...attachment, source: { inlineVolumeSpec: {} } },
          'attachment-inline-driver': inline({ csi: { driver: 'a_b', nodePublishSecretRef: { name: 'a' } } }),
          'attachment-inline-path': inline({ hostPath: { path: '/a' }, accessModes: ['Some'] }),
          'attachment-inline-fields': inline({
            capacity: { storage: '1Gi' },
            claimRef: { name: 'c' },
            nodeAffinity: { required: { nodeSelectorTerms: [] } },
            persistentVolumeReclaimPolicy: 'Delete',
            storageClassName: 'A_b',
            volumeMode: 'Block',
          }),
        }),
      ),
      ...changes(attachments, 'attachment', {
        'attachment-other-node': { spec: { nodeName: 'm' } },
        'attachment-other-driver': { spec: { attacher: 'a_b' } },
        'attachment-no-source': { spec: { source: { persistentVolumeName: null } } },
      }),
      patch('attachment-status', `${attachments.path}/attachment/status`, 'merge', {
        status: { attached: true, attachError: { message: 'm', errorCode: -1 } },
      }),
      ...creates(
        csiDrivers,
        specs({
          driver: {},
          'driver-policy': { fsGroupPolicy: 'Some' },
          'driver-modes': { volumeLifecycleModes: ['Ephemeral', 'Short'] },
          'driver-period': { nodeAllocatableUpdatePeriodSeconds: 5 },
          'driver-secrets': { serviceAccountTokenInSecrets: true },
          'driver-tokens': {
            tokenRequests: [
              { audience: 'a', expirationSeconds: 5 },
              { audience: 'a' },
              { audience: 'b', expirationSeconds: 4_294_967_297 },
            ],
          },
        }),
      ),
    ],
  },
  {
    name: 'migrations-and-bindings',
    about: 'StorageVersionMigrations, bindings of mutating policies, reviews with selectors',
    steps: [
      ...creates(
        migrations,
        specs({
          whole: { resource: { group: 'apps', resource: 'deployments' } },
          nothing: {},
          names: { resource: { group: 'A_b', resource: '1a' } },
        }),
      ),
      ...changes(migrations, 'whole', { 'other-resource': { spec: { resource: { resource: 'daemonsets' } } } }),
      ...Object.entries({
        'version-form': { resourceVersion: 'x' },
        'conditions-form': { conditions: [{ type: '', status: 'X' }, condition('Succeeded', 'True')] },
        'both-outcomes': { conditions: [condition('Succeeded', 'True'), condition('Failed', 'True')] },
        succeeded: { resourceVersion: '5', conditions: [condition('Succeeded', 'True')] },
        'succeeds-no-more': { resourceVersion: '6', conditions: [condition('Succeeded', 'False')] },
      }).map(([id, status]) => patch(id, `${migrations.path}/whole/status`, 'merge', { status })),
      ...creates(
        bindings,
        specs({
          binding: { policyName: 'p' },
          'binding-name': { policyName: 'A_b' },
          'binding-params': { policyName: 'p', paramRef: {} },
          'binding-both': {
            policyName: 'p',
            paramRef: { name: 'a/b', selector: {}, parameterNotFoundAction: 'Wait' },
          },
          'binding-operations': {
            policyName: 'p',
            matchResources: { resourceRules: [{ ...rule, operations: ['DELETE', 'CREATE'] }] },
          },
        }),
      ),
      ...changes(bindings, 'binding', { 'binding-changed': { spec: { policyName: 'A_b' } } }),
      ...Object.entries({
        'review-labels': { labelSelector: { rawSelector: 'a=b', requirements: [{ key: 'a', operator: 'Exists' }] } },
        'review-fields': { fieldSelector: { rawSelector: 'a=b', requirements: [{ key: 'a', operator: 'Exists' }] } },
        'review-neither': { fieldSelector: {}, labelSelector: {} },
        'review-requirements': {
          fieldSelector: {
            requirements: [
              { key: '', operator: 'In' },
              { key: 'a', operator: 'Exists', values: ['b'] },
            ],
          },
          labelSelector: {
            requirements: [
              { key: '', operator: 'In' },
              { key: 'a', operator: 'Exists', values: ['b'] },
            ],
          },
        },
      }).map(([id, attributes]) =>
        post(id, '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews', selfReview(attributes)),
      ),
    ],
  },
  {
    name: 'deviceclasses',
    about: 'What DeviceClasses and ResourceClaims must be',
    steps: [
      ns('k-rare'),
      ...creates(
        classes,
        specs({
          whole: {
            selectors: [cel('device.driver == "dra.example.com"')],
            config: [{ opaque: { driver: 'dra.example.com', parameters: { a: 1 } } }],
          },
          'selector-empty': { selectors: [{}] },
          ...Object.fromEntries(
            [
              '',
              'device.driver',
              'device.driver ==',
              'device.nothing',
              'device.attributes',
              'device.attributes["example.com"].model',
              'device.attributes["example.com"].model.startsWith("a") && device.allowMultipleAllocations',
              'device.capacity["example.com"].memory.compareTo(quantity("1Gi")) >= 0',
              'cel.bind(own, device.attributes["example.com"], own.a && own.b == 1)',
              'cel.bind(1, 2, true)',
              `device.attributes.all(a, ${'device.driver.split("").all(b, '.repeat(3)}a != b)))`,
            ].map((expression, i) => [`selector-${i}`, { selectors: [cel(expression)] }]),
          ),
          selectors: { selectors: Array.from({ length: 33 }, () => cel('true')) },
          'selector-long': { selectors: [cel(`"${long(10_240)}" == ""`)] },
          'config-empty': { config: [{}] },
          'config-driver': { config: [{ opaque: { driver: 'a_b', parameters: { a: 1 } } }] },
          'config-text': { config: [{ opaque: { driver: 'a', parameters: 'x' } }] },
          'config-missing': { config: [{ opaque: { driver: 'a' } }] },
          'extended-name': { extendedResourceName: 'cpu' },
          'extended-domain': { extendedResourceName: 'kubernetes.io/a' },
          'extended-prefix': { extendedResourceName: 'requests.example.com/a' },
        }),
      ),
      ...creates(
        claims,
        specs({
          claim: claim({}),
          'request-name': { devices: { requests: [{ ...request, name: 'A_b' }] } },
          'request-empty': { devices: { requests: [{ name: 'r' }] } },
          'request-both': {
            devices: { requests: [{ ...request, firstAvailable: [{ name: 's', deviceClassName: 'c' }] }] },
          },
          'request-twice': { devices: { requests: [request, request] } },
          'request-class': { devices: { requests: [{ name: 'r', exactly: {} }] } },
          'request-class-name': exactly({ deviceClassName: 'A_b' }),
          'request-mode': exactly({ allocationMode: 'Some' }),
          'request-all': exactly({ allocationMode: 'All', count: 2 }),
          'request-count': exactly({ count: -1 }),
          'request-toleration': exactly({
            tolerations: [
              { key: 'a', operator: 'Exists', value: 'v' },
              { key: 'A b', operator: 'Equal', value: 'a b' },
              { operator: 'Is', effect: 'Never' },
            ],
          }),
          'both-ways': { devices: { requests: [{ name: 'r', exactly: {}, firstAvailable: [{ name: 's' }] }] } },
          'derived-attributes': {
            devices: {
              requests: [
                { ...request, exactly: { ...request.exactly, derivedAttributes: [{ name: 'a', expression: '1' }] } },
              ],
            },
          },
          'first-available': { devices: { requests: [{ name: 'r', firstAvailable: [{}, {}] }] } },
          'constraint-empty': claim({ constraints: [{}] }),
          'constraint-requests': claim({
            constraints: [{ requests: ['x', 'r', 'r', 'a/b/c'], matchAttribute: 'a/b' }],
          }),
          'constraint-attribute': claim({ constraints: [{ matchAttribute: 'b' }] }),
          'config-requests': claim({ config: [{ requests: ['x'], opaque: { driver: 'a', parameters: { a: 1 } } }] }),
          requests: {
            devices: { requests: Array.from({ length: 33 }, (_, i) => ({ ...request, name: `r${i}` })) },
          },
        }),
      ),
      ...creates(
        templates,
        specs({
          template: { spec: claim({}) },
          'template-request': { spec: { devices: { requests: [{ name: 'r' }] } } },
          'template-metadata': { metadata: { labels: { 'a b': 'c' }, name: 'x' }, spec: {} },
        }),
      ),
      ...changes(templates, 'template', {
        'template-changed': { spec: { spec: claim({ requests: [{ ...request, name: 's' }] }) } },
      }),
      post(
        'taint-rule',
        taintRules.path,
        taintRules.body('r', { spec: { deviceSelector: { driver: 'a_b', pool: 'A_b', device: 'A_b' }, taint: {} } }),
      ),
      ...changes(claims, 'claim', { 'claim-changed': { spec: claim({ requests: [{ ...request, name: 's' }] }) } }),
    ],
  },
  {
    name: 'resourceslices',
    about: 'What a ResourceSlice must be',
    steps: [
      ...creates(
        slices,
        specs({
          whole: device({ attributes: { model: { string: 'a' } }, capacity: { memory: { value: '1Gi' } } }),
          driver: { ...slice, driver: 'a_b' },
          pool: { ...slice, pool: { name: 'A_b/c', resourceSliceCount: 0, generation: -1 } },
          'node-name': { ...slice, nodeName: 'A_b' },
          'two-places': { ...slice, allNodes: true },
          'no-place': { ...slice, nodeName: '', allNodes: false },
          'node-selector': { ...slice, nodeName: undefined, nodeSelector: { nodeSelectorTerms: [] } },
          'device-name': device({ name: 'A_b' }),
          'device-twice': { ...slice, devices: [{ name: 'd' }, { name: 'd' }] },
          'device-attribute': device({ attributes: { a: {}, 'x/y': { string: 'a', bool: true } } }),
          'device-attribute-names': device({ attributes: { 'a-b': { int: 1 } } }),
          'device-version': device({ attributes: { v: { version: '1' } } }),
          'device-text': device({ attributes: { v: { string: long(65) } } }),
          'device-node': device({ nodeName: 'n' }),
          'device-counters': device({
            consumesCounters: [{}, { counterSet: 'A_b', counters: { 'A b': { value: '1' } } }],
          }),
          'device-features-off': {
            ...device({ attributes: { a: { string: 'a', strings: ['b'] } }, nodeAllocatableResources: { cpu: {} } }),
            partitionTypeAttribute: 'example.com/a',
          },
          'device-taint': device({ taints: [{ key: 'a b', value: 'b c', effect: 'Never' }] }),
          'device-taint-empty': device({ taints: [{}] }),
          counters: { ...slice, sharedCounters: [{}] },
        }),
      ),
      ...changes(slices, 'whole', {
        'other-driver': { spec: { driver: 'b', nodeName: 'm', pool: { name: 'q' } } },
        'other-device': { spec: { devices: [{ name: 'e' }] } },
        'feature-off': { spec: { partitionTypeAttribute: 'example.com/a' } },
      }),
      get('get', `${slices.path}/whole`),
      put('replaced', `${slices.path}/whole`, slices.body('whole', { spec: { ...slice, pool: {} } })),
    ],
  },
] satisfies Scenario[]
