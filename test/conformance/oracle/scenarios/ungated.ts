// Tests the fields, rules and messages that Kubernetes 1.38 changed without a feature gate. The mock has them for every
// emulated version, so `versions/known-gaps.json` lists where the default version's real server differs.
import {
  allocation,
  claimSpec,
  core,
  CRDS,
  DEVICES,
  dryRuns,
  grouped,
  installThings,
  many,
  named,
  podSpec,
  sliceSpec,
  thing,
  thingCRD,
  workloadSpec,
} from '../../engine/objects.ts'
import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, patch, post } from '../../engine/steps.ts'

const NS = 'ungated'
const PODS = core(NS, 'pods')
const NODES = '/api/v1/nodes'
const SLICES = `${DEVICES}/resourceslices`
const CLAIMS = grouped('resource.k8s.io', NS, 'resourceclaims')
const DEPLOYMENTS = grouped('apps', NS, 'deployments')
const JOBS = grouped('batch', NS, 'jobs')
const CRON_JOBS = grouped('batch', NS, 'cronjobs')
const STORAGE = '/apis/storage.k8s.io/v1'
/** Lets the admission plugins' informers see the previous write. */
const settle: Step = { sleep: 500 }

const topic = (name: string, steps: readonly Step[]): Scenario => ({
  name: `ungated-${name}`,
  steps: [ns(NS), ...steps],
})

const tryPatch = (id: string, path: string, body: object): Step => patch(id, `${path}?dryRun=All`, 'merge', body)

const jobSpec = (spec: object = {}): object => ({
  template: { spec: podSpec({}, { restartPolicy: 'Never' }) },
  ...spec,
})

const cronJobSpec = (jobTemplate: object): object => ({ schedule: '* * * * *', jobTemplate })

function disabledFields(): Step[] {
  const scheduling = { schedulingPolicy: { basic: {} } }
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    ...named('a', workloadSpec(podSpec(), { scheduling })),
  }
  const rule = { name: 'r', action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }
  const failing = jobSpec({ podFailurePolicy: { rules: [rule] } })
  const handlers = { runtimeHandlers: [{ name: 'h', features: { cgroupNamespaces: true, userNamespaces: true } }] }
  const counters = (counter: object): object => ({ counters: { c: { value: '1', ...counter } } })
  const review = { user: 'a', nonResourceAttributes: { path: '/', verb: 'get' } }
  return [
    post('pod', PODS, named('a', podSpec())),
    post('job', JOBS, named('a', jobSpec())),
    post('claim', CLAIMS, named('a', claimSpec())),
    post('node', NODES, { metadata: { name: 'a' }, status: handlers }),
    tryPatch('node-status', `${NODES}/a/status`, { status: handlers }),
    patch('apply-scheduling', `${DEPLOYMENTS}/a?fieldManager=a&dryRun=All`, 'apply', deployment),
    tryPatch('job-scheduling', `${JOBS}/a`, { spec: { scheduling } }),
    tryPatch('pod-status', `${PODS}/a/status`, {
      status: { volumeStatuses: [{ name: 'v' }], extraNodeAllocatableResources: [{ limits: { cpu: '1' } }] },
    }),
    tryPatch('consumed-counters', `${CLAIMS}/a/status`, allocation({ consumedCounters: [{ counterSet: 's' }] })),
    ...dryRuns(PODS, {
      cgroups: podSpec({ hostCgroupNamespace: true, securityContext: { cgroupOptions: { mountMode: 'ReadWrite' } } }),
      'default-network': podSpec({}, { podNetwork: 'Default' }),
    }),
    ...dryRuns(JOBS, { 'rule-name': failing }),
    ...dryRuns(CRON_JOBS, { 'template-rule-name': cronJobSpec({ spec: failing }) }),
    ...dryRuns(`${STORAGE}/csinodes`, { registrations: { drivers: [], driverRegistrations: [{ name: 'd' }] } }),
    ...dryRuns(`${DEVICES}/deviceclasses`, { 'extended-request': { extendedResourceRequest: { capacity: {} } } }),
    ...dryRuns(SLICES, {
      'consumption-policy': sliceSpec({ sharedCounters: [{ name: 's', ...counters({ consumptionPolicy: {} }) }] }),
      'value-from': sliceSpec({
        devices: [
          { name: 'd', consumesCounters: [{ counterSet: 's', ...counters({ valueFrom: { capacityName: 'c' } }) }] },
        ],
      }),
    }),
    post('authorization-options', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
      spec: { ...review, authorizationOptions: { handledDecisionTypes: ['Allow', 'Deny', 'NoOpinion'] } },
    }),
    post('conditional-decision', '/apis/authorization.k8s.io/v1/subjectaccessreviews', {
      spec: review,
      status: { conditionalDecision: { type: 'Allow' } },
    }),
  ]
}

function podRules(): Step[] {
  const seccomp = (seccompProfile: object): object => podSpec({}, { securityContext: { seccompProfile } })
  const oci = { ref: `example.com/a@sha256:${'0'.repeat(64)}` }
  const handler = { tcpSocket: { port: 80 } }
  const networked = { livenessProbe: handler, lifecycle: { preStop: { httpGet: { port: 80 } } } }
  const exposed = podSpec({ ...networked, ports: [{ containerPort: 80, hostPort: 80 }] }, { podNetwork: 'Isolated' })
  const podLevel = (resources: object): object =>
    podSpec({ resources: { limits: { cpu: '1', memory: '1Gi' } } }, { resources })
  return [
    post('pod', PODS, named('a', podSpec())),
    tryPatch('immutable', `${PODS}/a`, { spec: { hostname: 'b' } }),
    patch('status', `${PODS}/a/status`, 'merge', { status: { ephemeralContainerStatuses: [{ name: 'e' }] } }),
    tryPatch('reused-name', `${PODS}/a/ephemeralcontainers`, {
      spec: { ephemeralContainers: [{ name: 'e', image: 'i' }] },
    }),
    ...dryRuns(PODS, {
      isolated: podSpec({}, { podNetwork: 'Isolated' }),
      'isolated-host': podSpec({}, { podNetwork: 'Isolated', hostNetwork: true }),
      'isolated-exposed': exposed,
      'unknown-network': podSpec({}, { podNetwork: 'Other' }),
      'oci-type': seccomp({ type: 'OCI', oci }),
      'oci-type-alone': seccomp({ type: 'OCI' }),
      'oci-with-other-type': seccomp({ type: 'RuntimeDefault', oci }),
      'oci-in-container': podSpec({ securityContext: { seccompProfile: { type: 'Unconfined', oci } } }),
      'pids-limit': podLevel({ limits: { pids: '1000' } }),
      'pids-request': podLevel({ requests: { pids: '1000' } }),
      'swap-limit': podLevel({ limits: { swap: '1Gi' } }),
      'container-swap': podSpec({ resources: { limits: { swap: '1Gi' } } }),
      'container-pids': podSpec({ resources: { limits: { pids: '1500m' } } }),
      'windows-swap': podSpec({ resources: { limits: { swap: '1Gi' } } }, { os: { name: 'windows' } }),
      'toleration-key': podSpec({}, { tolerations: [{ key: 'a b', operator: 'Exists' }], hostAliases: [{ ip: 'x' }] }),
      'empty-runtime-class': podSpec({}, { runtimeClassName: '' }),
      'empty-overhead': podSpec({}, { overhead: {} }),
      'master-label': podSpec({}, { nodeSelector: { 'node-role.kubernetes.io/master': '' } }),
      'huge-pages-only': podLevel({ limits: { 'hugepages-2Mi': '2Mi' } }),
    }),
    ...dryRuns(core(NS, 'limitranges'), { 'swap-range': { limits: [{ type: 'Container', max: { swap: '1Gi' } }] } }),
  ]
}

function resizes(): Step[] {
  const resources = (cpu: string, more: object = {}): object => ({ requests: { cpu, ...more } })
  const resized = (cpu: string, more?: object): object => ({ spec: podSpec({ resources: resources(cpu, more) }) })
  const running = { containerStatuses: [{ name: 'c', state: { running: {} } }] }
  const limited = (cpu: string): object =>
    podSpec({ resources: { requests: { cpu: '2' }, limits: { cpu } } }, { nodeName: 'n' })
  return [
    post('pod', PODS, { metadata: { name: 'a' }, ...resized('1') }),
    patch('running', `${PODS}/a/status`, 'merge', { status: running }),
    post('node', NODES, { metadata: { name: 'n' }, status: { allocatable: { cpu: '1', memory: '1Gi' } } }),
    post('too-large', PODS, named('b', limited('3'))),
    post('pod-level', PODS, named('c', podSpec({}, { resources: { requests: { cpu: '1' }, limits: { cpu: '2' } } }))),
    post('windows', PODS, named('d', podSpec({ resources: resources('1') }, { os: { name: 'windows' } }))),
    settle,
    tryPatch('without-reported-resources', `${PODS}/a/resize`, resized('2')),
    tryPatch('two-problems', `${PODS}/a/resize`, {
      spec: podSpec({ resources: { requests: { memory: '1', 'ephemeral-storage': '1' } } }),
    }),
    tryPatch('storage', `${PODS}/a/resize`, resized('1', { 'ephemeral-storage': '1' })),
    tryPatch('only-limit', `${PODS}/b/resize`, { spec: limited('4') }),
    tryPatch('pod-level-memory', `${PODS}/c/resize`, { spec: { resources: { limits: { memory: '1Gi' } } } }),
    tryPatch('pod-level-removal', `${PODS}/c/resize`, { spec: { resources: { limits: null } } }),
    tryPatch('pod-level-pages', `${PODS}/c/resize`, { spec: { resources: { limits: { 'hugepages-2Mi': '2Mi' } } } }),
    tryPatch('on-windows', `${PODS}/d/resize`, resized('2')),
  ]
}

function bindings(): Step[] {
  const bind = (id: string, metadata: object, query = ''): Step =>
    post(id, `${PODS}/a/binding${query}`, { metadata: { name: 'a', ...metadata }, target: { name: 'n' } })
  return [
    post('pod', PODS, named('a', podSpec())),
    bind('dry-run', {}, '?dryRun=All'),
    bind('label', { labels: { a: 'b c' } }, '?dryRun=All'),
    bind('annotation', { annotations: { 'a b': 'c' } }, '?dryRun=All'),
    bind('mirror', { annotations: { 'kubernetes.io/config.mirror': 'a' } }, '?dryRun=All'),
    bind('deletion-cost', { annotations: { 'controller.kubernetes.io/pod-deletion-cost': 'x' } }, '?dryRun=All'),
    bind('bind', {}),
  ]
}

function schedulingAnnotations(): Step[] {
  const workload = { 'scheduling.k8s.io/workload-name': 'w' }
  const both = { ...workload, 'scheduling.k8s.io/group-template-name': 't' }
  const parent = { 'scheduling.k8s.io/parent-compositepodgroup': 'p' }
  const kinds = [
    ['deployment', DEPLOYMENTS, workloadSpec()],
    ['replica-set', grouped('apps', NS, 'replicasets'), workloadSpec()],
    ['job', JOBS, jobSpec()],
  ] as const
  const cronJob = (annotations: object): object => cronJobSpec({ metadata: { annotations }, spec: jobSpec() })
  return [
    ...kinds.map(([kind, path, spec]) => post(kind, path, named('a', spec, { annotations: both }))),
    post('cron-job', CRON_JOBS, named('a', cronJob(both))),
    ...kinds.flatMap(([kind, path, spec]) => [
      post(`${kind}-alone`, `${path}?dryRun=All`, named('b', spec, { annotations: workload })),
      tryPatch(`${kind}-removed`, `${path}/a`, { metadata: { annotations: null } }),
      tryPatch(`${kind}-parent`, `${path}/a`, { metadata: { annotations: parent } }),
      tryPatch(`${kind}-status`, `${path}/a/status`, {
        metadata: { annotations: { 'scheduling.k8s.io/workload-name': 'x' } },
      }),
    ]),
    ...dryRuns(CRON_JOBS, { 'cron-job-alone': cronJob(workload) }),
    tryPatch('cron-job-emptied', `${CRON_JOBS}/a`, { spec: cronJob({ 'scheduling.k8s.io/workload-name': '' }) }),
  ]
}

function limitRanges(): Step[] {
  const claims = core(NS, 'persistentvolumeclaims')
  const claim = (storage: string): object => ({ accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } })
  const sized = (cpu: string, memory: string): object => podSpec({ resources: { requests: { cpu, memory } } })
  const limits = [
    { type: 'Container', min: { cpu: '1', memory: '1Mi' }, defaultRequest: { cpu: '1', memory: '1Mi' } },
    { type: 'Pod', min: { cpu: '1' } },
    { type: 'PersistentVolumeClaim', max: { storage: '1Gi' } },
  ]
  return [
    post('pod', PODS, named('a', sized('100m', '1Mi'))),
    post('cpu-only', PODS, named('b', podSpec({ resources: { requests: { cpu: '1' } } }))),
    post('claim', claims, named('a', claim('2Gi'))),
    post('range', core(NS, 'limitranges'), named('a', { limits })),
    settle,
    tryPatch('other-resource', `${PODS}/a/resize`, { spec: sized('100m', '2Mi') }),
    tryPatch('same-resource', `${PODS}/a/resize`, { spec: sized('200m', '1Mi') }),
    tryPatch('defaults-on-resize', `${PODS}/b/resize`, { spec: podSpec({ resources: { requests: { cpu: '2' } } }) }),
    tryPatch('same-claim', `${claims}/a`, { metadata: { labels: { a: 'b' } } }),
  ]
}

function quotas(): Step[] {
  const path = core(NS, 'resourcequotas')
  const hard = { 'requests.cpu': '10', 'limits.memory': '10Gi' }
  const podLevel = (resources: object, container: object = {}): object =>
    podSpec({ resources: container }, { resources })
  return [
    post('quota', path, named('a', { hard })),
    patch('used', `${path}/a/status`, 'merge', {
      status: { hard, used: { 'requests.cpu': '0', 'limits.memory': '0' } },
    }),
    settle,
    ...dryRuns(PODS, {
      complete: podLevel({ requests: { cpu: '1' }, limits: { memory: '1Gi' } }),
      divided: podLevel({ requests: { cpu: '1' } }, { limits: { memory: '1Gi' } }),
      partial: podLevel({ requests: { cpu: '1' } }),
      empty: podLevel({}),
    }),
  ]
}

function mountableSecrets(): Step[] {
  const annotations = { 'kubernetes.io/enforce-mountable-secrets': 'true' }
  const account = { metadata: { name: 'a', annotations }, secrets: [{ name: 'own' }] }
  const envFrom = (name: string): object => ({ envFrom: [{ secretRef: { name } }] })
  const using = (container: object, volumes: readonly object[] = []): object =>
    podSpec(container, { serviceAccountName: 'a', automountServiceAccountToken: false, volumes })
  const ephemeral = (name: string): object => ({
    spec: { ephemeralContainers: [{ name: 'e', image: 'i', ...envFrom(name) }] },
  })
  const accounts = core(NS, 'serviceaccounts')
  return [
    post('account', accounts, account),
    settle,
    post('pod', PODS, named('a', using(envFrom('own')))),
    ...dryRuns(PODS, {
      several: using(envFrom('b'), [{ name: 'v', secret: { secretName: 'a' } }]),
      projected: using({}, [{ name: 'v', projected: { sources: [{ secret: { name: 'a' } }] } }]),
      csi: using({}, [{ name: 'v', csi: { driver: 'd', nodePublishSecretRef: { name: 'a' } } }]),
      azure: using({}, [{ name: 'v', azureFile: { secretName: 'a', shareName: 's' } }]),
    }),
    tryPatch('ephemeral', `${PODS}/a/ephemeralcontainers`, ephemeral('other')),
    patch('revoke', `${accounts}/a`, 'merge', { secrets: null }),
    settle,
    tryPatch('already-referenced', `${PODS}/a/ephemeralcontainers`, ephemeral('own')),
  ]
}

function devices(): Step[] {
  const device = (fields: object, spec: object = {}): object =>
    sliceSpec({ devices: [{ name: 'd', ...fields }], ...spec })
  const consuming = (c: object): object => device({ consumesCounters: [{ counterSet: 's', counters: { c } }] })
  const term = { matchExpressions: [{ key: 'a', operator: 'Exists' }] }
  const capacities = {
    negative: { a: '-1' },
    name: { 'a b': '1' },
    slashes: { 'a/b/c': '1' },
    many: Object.fromEntries(many(33, (i) => [`c${i}`, '1'])),
  }
  const tainting = (deviceSelector: object): object => ({ deviceSelector, taint: { key: 'a', effect: 'NoSchedule' } })
  const alternative = { name: 's', deviceClassName: 'c', capacity: { requests: { 'a b': '-1' } } }
  return [
    post('claim', CLAIMS, named('a', claimSpec())),
    ...Object.entries(capacities).flatMap(([name, amounts]) => [
      ...dryRuns(CLAIMS, { [`request-${name}`]: claimSpec({ capacity: { requests: amounts } }) }),
      tryPatch(`consumed-${name}`, `${CLAIMS}/a/status`, allocation({ consumedCapacity: amounts })),
    ]),
    ...dryRuns(CLAIMS, {
      alternative: { devices: { requests: [{ name: 'r', firstAvailable: [alternative] }] } },
      'constraint-slashes': { devices: { constraints: [{ matchAttribute: 'a/b/c' }] } },
    }),
    ...dryRuns(SLICES, {
      'attribute-slashes': device({ attributes: { 'a/b/c': { int: 1 } } }),
      'long-version': device({ attributes: { a: { version: `1.0.${'1'.repeat(19)}` } } }),
      'negative-counter': sliceSpec({ sharedCounters: [{ name: 's', counters: { c: { value: '-1' } } }] }),
      'negative-consumption': consuming({ value: '-1' }),
      'no-consumption': consuming({}),
      'two-terms': device(
        { nodeSelector: { nodeSelectorTerms: [term, term] } },
        { allNodes: null, perDeviceNodeSelection: true },
      ),
    }),
    ...dryRuns(`${DEVICES}/devicetaintrules`, {
      'empty-selector': tainting({}),
      all: tainting({ all: true }),
      'not-all': tainting({ all: false }),
      'all-and-more': tainting({ all: true, driver: 'd', pool: 'p', device: 'd' }),
    }),
  ]
}

function schemaBounds(): Step[] {
  const group = 'bounds.example.com'
  const properties = {
    text: { type: 'string', minLength: 2 },
    letter: { type: 'string', minLength: 1 },
    list: { type: 'array', minItems: 2, items: { type: 'integer' } },
    map: { type: 'object', minProperties: 1, additionalProperties: { type: 'integer' } },
  }
  const specs = { text: 'é', letter: '', list: [1], map: {} }
  return [
    ...installThings(group, { type: 'object', properties }),
    ...Object.entries(specs).map(([name, value]) =>
      post(name, grouped(group, NS, 'things'), thing(group, name, { [name]: value })),
    ),
    post('default', CRDS, thingCRD('default.example.com', { type: 'string', minLength: 2, default: 'a' })),
  ]
}

/** Each rule exceeds the cost limit in at least one version, so that the message shows its estimate. */
function ruleCosts(): Step[] {
  const rules = {
    split: "self.split(',').all(x, x.contains('abc'))",
    'find-all': "self.findAll('[a-z]+').all(x, x.contains('abc'))",
    host: "url(self).getHost().contains('abc')",
    path: "url(self).getEscapedPath().contains('abc')",
    query: "url(self).getQuery().all(x, x != 'a')",
    'split-index': "self.split(',')[0].contains('abc')",
    'split-join': "self.split(',').join('-').contains('abc')",
  }
  return Object.entries(rules).flatMap(([name, rule]) =>
    [100, 100_000].map((maxLength) => {
      const items = { type: 'string', maxLength, 'x-kubernetes-validations': [{ rule }] }
      const crd = thingCRD('cost.example.com', { type: 'array', maxItems: 2000, items })
      return post(`${name}-${maxLength}`, `${CRDS}?dryRun=All`, crd)
    }),
  )
}

function otherKinds(): Step[] {
  const controllers = core(NS, 'replicationcontrollers')
  const controller = (pod: object): object => ({ template: { metadata: { labels: { app: 'a' } }, spec: pod } })
  const deprecated = podSpec({}, { nodeSelector: { 'beta.kubernetes.io/os': 'linux' } })
  const claims = core(NS, 'persistentvolumeclaims')
  return [
    post('node', NODES, named('a', { podCIDR: '10.1.0.0/24' })),
    post('driver', `${STORAGE}/csidrivers`, named('a', {})),
    post('controller', controllers, named('a', controller(podSpec()))),
    tryPatch('cleared-pod-cidrs', `${NODES}/a`, { spec: { podCIDR: null, podCIDRs: null } }),
    tryPatch('attach-required', `${STORAGE}/csidrivers/a`, { spec: { attachRequired: false } }),
    tryPatch('controller-warning', `${controllers}/a`, { spec: controller(deprecated) }),
    post('no-storage-class', grouped('storage.k8s.io', NS, 'csistoragecapacities'), { metadata: { name: 'a' } }),
    ...dryRuns(claims, {
      'large-request': { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '9e18' } } },
    }),
    ...dryRuns(core(NS, 'resourcequotas'), {
      'large-count': { hard: { pods: '9e18' } },
      'beyond-suffixes': { hard: { cpu: '1000E', memory: '1024Ei' } },
    }),
    ...dryRuns('/apis/networking.k8s.io/v1/ingressclasses', { 'no-controller': {} }),
    ...dryRuns(grouped('autoscaling', NS, 'horizontalpodautoscalers'), {
      'no-target': { maxReplicas: 0, scaleTargetRef: {} },
    }),
  ]
}

/** Errors that now come from declarative validation have less detail, and follow the other errors. */
function declaredErrors(): Step[] {
  const owned = { ownerReferences: [{ apiVersion: 'v1', kind: 'Pod' }], labels: { '-': '' } }
  const deleted = { metadata: { ...owned, uid: 'other', deletionGracePeriodSeconds: 1 } }
  const maps = core(NS, 'configmaps')
  const things = grouped('example.com', NS, 'things')
  const budgets = grouped('policy', NS, 'poddisruptionbudgets')
  const templates = grouped('resource.k8s.io', NS, 'resourceclaimtemplates')
  const sets = grouped('apps', NS, 'statefulsets')
  const condition = { type: 'A', status: 'True', reason: 'R', lastTransitionTime: '2020-01-01T00:00:00Z' }
  const conditions = [{}, { ...condition, status: 'x', reason: '-', observedGeneration: -1 }, condition]
  const tolerations = [{ key: '-', operator: 'x' }]
  const attributes = { resourceAttributes: { verb: 'get' }, nonResourceAttributes: { path: '/' } }
  const { selector: _selector, ...unselected } = workloadSpec(podSpec(), { replicas: -1 }) as { selector: unknown }
  return [
    ...installThings('example.com', { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }),
    post('map', maps, { metadata: { name: 'a' } }),
    post('thing', things, thing('example.com', 'a', {})),
    post('budget', budgets, named('a', {})),
    post('template', templates, named('a', { spec: claimSpec() })),
    post('driver', `${STORAGE}/csidrivers`, named('a', {})),
    post('map-owner', maps, { metadata: { name: 'b', ...owned }, data: { '/': '' } }),
    post('thing-owner', things, { ...thing('example.com', 'b', {}), metadata: { name: 'b', ...owned } }),
    tryPatch('map-update', `${maps}/a`, deleted),
    tryPatch('thing-update', `${things}/a`, deleted),
    tryPatch('crd-update', `${CRDS}/things.example.com`, { metadata: { deletionGracePeriodSeconds: 1 } }),
    tryPatch('conditions', `${budgets}/a/status`, { status: { conditions, currentHealthy: -1 } }),
    tryPatch('lifecycle-modes', `${STORAGE}/csidrivers/a`, { spec: { volumeLifecycleModes: ['Ephemeral'] } }),
    tryPatch('template-update', `${templates}/a`, { spec: { metadata: { labels: { '-': '' } } } }),
    ...dryRuns(PODS, { 'pod-toleration': podSpec({}, { tolerations }) }),
    ...dryRuns(DEPLOYMENTS, { 'template-toleration': workloadSpec(podSpec({}, { tolerations })) }),
    ...dryRuns(sets, { 'no-selector': unselected }),
    ...dryRuns(CRON_JOBS, { 'failed-indexes': cronJobSpec({ spec: jobSpec({ maxFailedIndexes: 1 }) }) }),
    post('both-attributes', '/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec: attributes }),
  ]
}

export default [
  topic('disabled-fields', disabledFields()),
  topic('pods', podRules()),
  topic('resizes', resizes()),
  topic('bindings', bindings()),
  topic('scheduling-annotations', schedulingAnnotations()),
  topic('limit-ranges', limitRanges()),
  topic('quotas', quotas()),
  { ...topic('mountable-secrets', mountableSecrets()), admissionPlugins: { ServiceAccount: true } },
  topic('devices', devices()),
  topic('schema-bounds', schemaBounds()),
  topic('rule-costs', ruleCosts()),
  topic('declared-errors', declaredErrors()),
  topic('other-kinds', otherKinds()),
] satisfies Scenario[]
