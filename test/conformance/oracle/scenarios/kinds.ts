import type { Scenario, Step } from '../../engine/scenario.ts'
import { ns, cmBody, get, post, put, del, patch, watch, collect, TABLE, POM, POML } from '../../engine/steps.ts'

const SETS = '/apis/apps/v1/namespaces/default/statefulsets'
const setWithClaim = (storage: string): object => ({
  metadata: { name: 'claiming' },
  spec: {
    selector: { matchLabels: { a: 'b' } },
    template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
    volumeClaimTemplates: [
      { metadata: { name: 'd' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } },
    ],
  },
})
const podWith = (volumes: readonly object[]): object => ({
  metadata: { name: 'volumes' },
  spec: { volumes, containers: [{ name: 'c', image: 'i' }] },
})

const dep = (n: string): string => `/apis/apps/v1/namespaces/${n}/deployments`
const depBody = (name: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name: 'main', image: 'img' }] } },
  },
})
const pods = (n: string): string => `/api/v1/namespaces/${n}/pods`
const pod = (name: string, meta: object = {}, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...meta },
  spec: { containers: [{ name: 'c', image: 'i' }], ...spec },
})

const JOBS = '/apis/batch/v1/namespaces/k-jobs/jobs'
const jobTemplate = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] } }
/** A Job with so many completions that `backoffLimitPerIndex` also requires `maxFailedIndexes`. */
const manyIndexes = { completionMode: 'Indexed', completions: 100_001, backoffLimitPerIndex: 1 }

const PODS = '/api/v1/namespaces/k-diff/pods'
const manyVariables = Array.from({ length: 40 }, (_, i) => ({ name: `E${i}`, value: 'v' }))
const onNodes = (nodeSelectorTerms: readonly object[]): object => ({
  nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
})
const zone = (value: string): object => ({ key: 'zone', operator: 'In', values: [value] })

const POLICIES = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies'
const emptiedPolicy = (spec: object): object => ({
  metadata: { name: 'emptied' },
  spec: { podSelector: {}, policyTypes: ['Ingress'], ...spec },
})

const CORE = '/api/v1/namespaces/default'
const BATCH = '/apis/batch/v1/namespaces/default'
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
const RUN_ONCE = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] }
const LEGACY = {
  annotations: {
    'pod.alpha.kubernetes.io/init-containers': '[]',
    'pod.alpha.kubernetes.io/init-container-statuses': '[]',
    'pod.beta.kubernetes.io/init-containers': '[]',
    'pod.beta.kubernetes.io/init-container-statuses': '[]',
  },
}

export default [
  {
    name: 'subresource-status',
    steps: [
      ns('g-ss'),
      post('create', dep('g-ss'), { ...depBody('d'), status: { replicas: 9 } }),
      put('put-ignores-status', `${dep('g-ss')}/d`, {
        ...depBody('d'),
        status: { replicas: 8 },
        spec: { ...depBody('d').spec, replicas: 3 },
      }),
      get('status-get', `${dep('g-ss')}/d/status`),
      patch('status-patch', `${dep('g-ss')}/d/status`, 'merge', {
        status: { replicas: 3, updatedReplicas: 3, readyReplicas: 2 },
        spec: { replicas: 99 },
        metadata: { labels: { x: 'y' } },
      }),
      put('status-put', `${dep('g-ss')}/d/status`, { ...depBody('d'), status: { replicas: 1 } }),
      get('scale', `${dep('g-ss')}/d/scale`),
      patch('scale-patch', `${dep('g-ss')}/d/scale`, 'merge', { spec: { replicas: 7 } }),
      put('scale-put', `${dep('g-ss')}/d/scale`, {
        apiVersion: 'autoscaling/v1',
        kind: 'Scale',
        metadata: { name: 'd', namespace: 'g-ss' },
        spec: { replicas: 4 },
      }),
      patch('scale-negative', `${dep('g-ss')}/d/scale`, 'merge', { spec: { replicas: -1 } }),
      get('get', `${dep('g-ss')}/d`),
      get('unknown-sub', `${dep('g-ss')}/d/bogus`),
      get('scale-missing', `${dep('g-ss')}/nope/scale`),
    ],
  },
  {
    name: 'deployment-validation',
    steps: [
      ns('g-dv'),
      post('no-selector', dep('g-dv'), {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'x' },
        spec: { template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } } },
      }),
      post('selector-mismatch', dep('g-dv'), {
        ...depBody('x'),
        spec: { ...depBody('x').spec, selector: { matchLabels: { other: 'z' } } },
      }),
      post('no-containers', dep('g-dv'), {
        ...depBody('x'),
        spec: { ...depBody('x').spec, template: { metadata: { labels: { app: 'x' } }, spec: { containers: [] } } },
      }),
      post('ok', dep('g-dv'), depBody('x')),
      patch('immutable-selector', `${dep('g-dv')}/x`, 'merge', {
        spec: { selector: { matchLabels: { app: 'y' } }, template: { metadata: { labels: { app: 'y' } } } },
      }),
      patch('generation-same', `${dep('g-dv')}/x`, 'merge', { metadata: { labels: { q: '1' } } }),
      patch('generation-bump', `${dep('g-dv')}/x`, 'merge', { spec: { paused: true } }),
    ],
  },
  {
    name: 'pods-defaults',
    steps: [
      ns('g-pd'),
      post('create', pods('g-pd'), pod('p', { labels: { a: 'b' } })),
      post('no-containers', pods('g-pd'), { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' }, spec: {} }),
      post(
        'dup-container',
        pods('g-pd'),
        pod(
          'x',
          {},
          {
            containers: [
              { name: 'c', image: 'i' },
              { name: 'c', image: 'j' },
            ],
          },
        ),
      ),
      patch('immutable-spec', `${pods('g-pd')}/p`, 'merge', { spec: { restartPolicy: 'Never' } }),
      patch('image-ok', `${pods('g-pd')}/p`, 'strategic', { spec: { containers: [{ name: 'c', image: 'i2' }] } }),
      patch('status', `${pods('g-pd')}/p/status`, 'merge', {
        status: { phase: 'Running', podIP: '10.0.0.1', podIPs: [{ ip: '10.0.0.1' }] },
      }),
      get('field-phase', `${pods('g-pd')}?fieldSelector=status.phase%3DRunning`),
      get('field-node', `${pods('g-pd')}?fieldSelector=spec.nodeName%3D`),
      post('bind', `${pods('g-pd')}/p/binding`, {
        apiVersion: 'v1',
        kind: 'Binding',
        metadata: { name: 'p' },
        target: { apiVersion: 'v1', kind: 'Node', name: 'n1' },
      }),
      get('bound', `${pods('g-pd')}/p`),
      post('evict', `${pods('g-pd')}/p/eviction`, {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: 'p', namespace: 'g-pd' },
      }),
    ],
  },
  {
    name: 'services-defaults',
    steps: [
      ns('g-svc'),
      post('create', '/api/v1/namespaces/g-svc/services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 's' },
        spec: { clusterIP: '10.0.0.77', selector: { a: 'b' }, ports: [{ port: 80 }] },
      }),
      post('headless', '/api/v1/namespaces/g-svc/services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'h' },
        spec: { clusterIP: 'None', selector: { a: 'b' }, ports: [{ port: 80, name: 'http', targetPort: 'web' }] },
      }),
      post('no-ports', '/api/v1/namespaces/g-svc/services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'x' },
        spec: {},
      }),
      post('external', '/api/v1/namespaces/g-svc/services', {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'e' },
        spec: { type: 'ExternalName', externalName: 'example.com' },
      }),
    ],
  },
  {
    name: 'workload-defaults',
    steps: [
      ns('g-wd'),
      post('job', '/apis/batch/v1/namespaces/g-wd/jobs', {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata: { name: 'j' },
        spec: {
          suspend: true,
          template: { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] } },
        },
      }),
      post('cronjob', '/apis/batch/v1/namespaces/g-wd/cronjobs', {
        apiVersion: 'batch/v1',
        kind: 'CronJob',
        metadata: { name: 'cj' },
        spec: {
          schedule: '* * * * *',
          jobTemplate: {
            spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] } } },
          },
        },
      }),
      post('sts', '/apis/apps/v1/namespaces/g-wd/statefulsets', {
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        metadata: { name: 'ss' },
        spec: {
          serviceName: 'x',
          selector: { matchLabels: { a: 'b' } },
          template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
        },
      }),
      post('ds', '/apis/apps/v1/namespaces/g-wd/daemonsets', {
        apiVersion: 'apps/v1',
        kind: 'DaemonSet',
        metadata: { name: 'dsx' },
        spec: {
          selector: { matchLabels: { a: 'b' } },
          template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
        },
      }),
      post('lease', '/apis/coordination.k8s.io/v1/namespaces/g-wd/leases', {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name: 'l' },
        spec: { holderIdentity: 'me', leaseDurationSeconds: 15, renewTime: '2026-01-01T00:00:00.000000Z' },
      }),
      post('event', '/api/v1/namespaces/g-wd/events', {
        apiVersion: 'v1',
        kind: 'Event',
        metadata: { name: 'ev' },
        involvedObject: { kind: 'Pod', name: 'p', namespace: 'g-wd' },
        reason: 'Because',
        message: 'hi',
        type: 'Normal',
      }),
      post('sa', '/api/v1/namespaces/g-wd/serviceaccounts', {
        apiVersion: 'v1',
        kind: 'ServiceAccount',
        metadata: { name: 'sa' },
      }),
      post('role', '/apis/rbac.authorization.k8s.io/v1/namespaces/g-wd/roles', {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'Role',
        metadata: { name: 'r' },
        rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }],
      }),
      post('ingress', '/apis/networking.k8s.io/v1/namespaces/g-wd/ingresses', {
        apiVersion: 'networking.k8s.io/v1',
        kind: 'Ingress',
        metadata: { name: 'i' },
        spec: {
          rules: [
            {
              host: 'a.example',
              http: {
                paths: [{ path: '/', pathType: 'Prefix', backend: { service: { name: 's', port: { number: 80 } } } }],
              },
            },
          ],
        },
      }),
      post('hpa', '/apis/autoscaling/v2/namespaces/g-wd/horizontalpodautoscalers', {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'h' },
        spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'd' } },
      }),
      post('pdb', '/apis/policy/v1/namespaces/g-wd/poddisruptionbudgets', {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata: { name: 'pdb' },
        spec: { minAvailable: 1, selector: { matchLabels: { a: 'b' } } },
      }),
      post('pvc', '/api/v1/namespaces/g-wd/persistentvolumeclaims', {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'pvc' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      }),
    ],
  },
  {
    name: 'table',
    steps: [
      ns('g-tab'),
      post('p', pods('g-tab'), pod('p')),
      post('d', dep('g-tab'), depBody('d')),
      post('cm', '/api/v1/namespaces/g-tab/configmaps', cmBody('c', { a: '1', b: '2' })),
      get('pods', pods('g-tab'), { headers: TABLE }),
      get('deployments', dep('g-tab'), { headers: TABLE }),
      get('configmaps', '/api/v1/namespaces/g-tab/configmaps', { headers: TABLE }),
      get('one', `${pods('g-tab')}/p`, { headers: TABLE }),
      get('include-none', `${pods('g-tab')}?includeObject=None`, { headers: TABLE }),
      get('include-object', `${pods('g-tab')}?includeObject=Object`, { headers: TABLE }),
      get('include-bad', `${pods('g-tab')}?includeObject=Nope`, { headers: TABLE }),
      get('paged', `${pods('g-tab')}?limit=1`, { headers: TABLE }),
      get('namespaces', '/api/v1/namespaces/g-tab', { headers: TABLE }),
      get('missing', `${pods('g-tab')}/zzz`, { headers: TABLE }),
      get('table-only-unsupported', pods('g-tab'), {
        headers: { accept: 'application/json;as=Table;v=v9;g=meta.k8s.io' },
      }),
    ],
  },
  {
    name: 'partial-metadata',
    steps: [
      ns('g-pom'),
      post('cm', '/api/v1/namespaces/g-pom/configmaps', cmBody('c', { a: '1' }, { labels: { x: 'y' } })),
      get('list', '/api/v1/namespaces/g-pom/configmaps', { headers: POML }),
      get('one', '/api/v1/namespaces/g-pom/configmaps/c', { headers: POM }),
      patch('patch', '/api/v1/namespaces/g-pom/configmaps/c', 'merge', { data: { a: '2' } }, { headers: POM }),
      del('delete', '/api/v1/namespaces/g-pom/configmaps/c', undefined, { headers: POM }),
    ],
  },
  {
    name: 'selectors',
    steps: [
      ns('g-sel'),
      ...[
        ['a', { app: 'web', tier: 'fe' }],
        ['b', { app: 'web', tier: 'be' }],
        ['c', { app: 'db' }],
        ['d', {}],
        ['e', { app: '', n: '5' }],
      ].map(([n, labels]) =>
        post(`c-${n}`, '/api/v1/namespaces/g-sel/configmaps', cmBody(String(n), { k: 'v' }, { labels })),
      ),
      ...[
        'app=web',
        'app==web',
        'app!=web',
        'app in (web,db)',
        'app notin (web)',
        'app',
        '!app',
        'app=web,tier=fe',
        'app=',
        'n>4',
        'n<4',
        'n>x',
        'app in ()',
        'app in web',
        'app=a b',
        '=x',
        'app,,tier',
        'app=web,',
        'a/b/c=d',
        ' app = web , tier ',
        'app=web,app=db',
        'app in (web, )',
        'APP=web',
        '!!app',
        'app!',
        'x.y/app=z',
      ].map((s, i) =>
        get(`l-${i + 1}`, `/api/v1/namespaces/g-sel/configmaps?labelSelector=${encodeURIComponent(s)}`, {
          headers: { accept: 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json' },
        }),
      ),
      ...[
        'metadata.name=a',
        'metadata.name!=a',
        'metadata.namespace=g-sel',
        'metadata.name=a,metadata.namespace=g-sel',
        'metadata.labels=x',
        'data.k=v',
        'metadata.name',
        'metadata.name==b',
        'metadata.name=a,metadata.name=b',
        'status.phase=Running',
        'metadata.name=a\\,b',
        '=',
        'metadata.name in (a)',
      ].map((s, i) =>
        get(`f-${i + 1}`, `/api/v1/namespaces/g-sel/configmaps?fieldSelector=${encodeURIComponent(s)}`, {
          headers: { accept: 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json' },
        }),
      ),
    ],
  },
  {
    name: 'managed-fields',
    steps: [
      ns('g-mf'),
      post('create', '/api/v1/namespaces/g-mf/configmaps', cmBody('a', { x: '1' }), {
        headers: { 'user-agent': 'my-tool/1.2 (linux)' },
      }),
      patch(
        'patch',
        '/api/v1/namespaces/g-mf/configmaps/a',
        'merge',
        { data: { y: '2' } },
        { headers: { 'user-agent': 'other-tool/3' } },
      ),
      put('put', '/api/v1/namespaces/g-mf/configmaps/a?fieldManager=explicit', cmBody('a', { x: '9', y: '2' })),
      patch('clear', '/api/v1/namespaces/g-mf/configmaps/a', 'merge', { metadata: { managedFields: [{}] } }),
      put(
        'bad-manager',
        '/api/v1/namespaces/g-mf/configmaps/a?fieldManager=' + 'x'.repeat(129),
        cmBody('a', { x: '9' }),
      ),
      get('get', '/api/v1/namespaces/g-mf/configmaps/a'),
    ],
  },
  {
    name: 'jobs-changed',
    about: 'What Jobs must be, and what of them may change',
    steps: [
      ns('k-jobs'),
      ...Object.entries({
        whole: { completions: 2 },
        indexed: { completionMode: 'Indexed', completions: 2, parallelism: 2 },
        paused: { suspend: true },
        'mode-empty': { completionMode: '' },
        'mode-unknown': { completionMode: 'Some', backoffLimitPerIndex: 1 },
        'replacement-empty': { podReplacementPolicy: '' },
        'replacement-failed-only': { podReplacementPolicy: 'TerminatingOrFailed', podFailurePolicy: { rules: [] } },
        'many-completions': { ...manyIndexes, parallelism: 10_001 },
        'many-failures': { ...manyIndexes, maxFailedIndexes: 100_002 },
        'many-pods': { completionMode: 'Indexed', completions: 100_001, parallelism: 100_001 },
      }).map(([name, spec]) => post(name, JOBS, { metadata: { name }, spec: { template: jobTemplate, ...spec } })),
      ...Object.entries({
        'completions-changed': { completions: 3 },
        'completions-unset': { completions: null },
        'mode-emptied': { completionMode: '' },
        'replacement-emptied': { podReplacementPolicy: '' },
        'template-changed': { template: { metadata: { labels: { a: 'b' } } } },
        'parallelism-changed': { parallelism: 4 },
      }).map(([id, spec]) => patch(id, `${JOBS}/whole`, 'merge', { spec })),
      ...Object.entries({
        'indexed-completions': { completions: 3 },
        'indexed-scaled': { completions: 3, parallelism: 3 },
        'indexed-unset': { completions: null },
        'indexed-no-more': { completionMode: 'NonIndexed', completions: 5 },
      }).map(([id, spec]) => patch(id, `${JOBS}/indexed`, 'merge', { spec })),
      ...Object.entries({
        'paused-affinity': {
          affinity: {},
          containers: [{ name: 'c', image: 'i', resources: { limits: { cpu: '1' } } }],
        },
        'paused-no-affinity': { affinity: null },
        'paused-account': { nodeSelector: { a: 'b' }, serviceAccountName: 's' },
      }).map(([id, spec]) => patch(id, `${JOBS}/paused`, 'merge', { spec: { template: { spec } } })),
    ],
  },
  {
    name: 'pod-differences',
    about: 'What a refused change of a pod shows, and what may change of one that waits at its gates',
    steps: [
      ns('k-diff'),
      ...Object.entries({
        long: { containers: ['a', 'b'].map((name) => ({ name, image: 'i', env: manyVariables })) },
        gated: {
          containers: [{ name: 'c', image: 'i' }],
          schedulingGates: [{ name: 'example.com/gate' }],
          nodeSelector: { a: 'b' },
          affinity: onNodes([
            { matchExpressions: [zone('1')] },
            { matchFields: [{ ...zone('n'), key: 'metadata.name' }] },
          ]),
        },
      }).map(([name, spec]) =>
        post(name, PODS, { metadata: { name }, spec: { automountServiceAccountToken: false, ...spec } }),
      ),
      ...Object.entries({
        'several-changes': [
          { op: 'replace', path: '/spec/containers/1/env/30/value', value: '<&>' },
          { op: 'remove', path: '/spec/containers/1/env/3' },
          { op: 'add', path: '/spec/containers/0/env/0', value: { name: 'E0', value: 'v' } },
          { op: 'add', path: '/spec/hostname', value: 'h' },
        ],
        reversed: [{ op: 'replace', path: '/spec/containers/0/env', value: manyVariables.toReversed() }],
        emptied: [{ op: 'remove', path: '/spec/containers/1/env' }],
      }).map(([id, operations]) => patch(id, `${PODS}/long`, 'json', operations)),
      ...Object.entries({
        'selector-changed': { nodeSelector: { a: 'c' } },
        'selector-gone': { nodeSelector: null },
        'affinity-gone': { affinity: null },
        'terms-fewer': { affinity: onNodes([{ matchExpressions: [zone('1')] }]) },
        'terms-changed': { affinity: onNodes([{ matchExpressions: [zone('2')] }, {}]) },
        'selector-grows': { nodeSelector: { c: 'd' }, hostname: 'h' },
      }).map(([id, spec]) => patch(id, `${PODS}/gated`, 'merge', { spec })),
    ],
  },
  {
    name: 'emptied-fields',
    about: 'Lists and maps that are given and empty are a change to fields without any',
    steps: [
      ...['secrets', 'configmaps'].flatMap((resource) => {
        const path = `/api/v1/namespaces/default/${resource}`
        const body = { metadata: { name: 'emptied' }, immutable: true }
        return [
          post(`${resource}-created`, path, body),
          put(`${resource}-data`, `${path}/emptied`, { ...body, data: {} }),
          put(`${resource}-null`, `${path}/emptied`, { ...body, data: null }),
          put(`${resource}-binary-data`, `${path}/emptied`, { ...body, binaryData: {} }),
          patch(`${resource}-merged`, `${path}/emptied`, 'merge', { data: {} }),
          patch(`${resource}-strategic`, `${path}/emptied`, 'strategic', { data: {} }),
          patch(`${resource}-operations`, `${path}/emptied`, 'json', [{ op: 'add', path: '/data', value: {} }]),
        ]
      }),
      post('policy', POLICIES, emptiedPolicy({})),
      put('policy-same', `${POLICIES}/emptied`, emptiedPolicy({})),
      put('policy-list', `${POLICIES}/emptied`, emptiedPolicy({ ingress: [] })),
      put('policy-list-again', `${POLICIES}/emptied`, emptiedPolicy({ ingress: [] })),
      put('policy-map', `${POLICIES}/emptied`, emptiedPolicy({ podSelector: { matchLabels: {} } })),
      ...['once', 'again'].map((id) =>
        patch(`policy-applied-${id}`, `${POLICIES}/emptied?fieldManager=a&force=true`, 'apply', {
          apiVersion: 'networking.k8s.io/v1',
          kind: 'NetworkPolicy',
          ...emptiedPolicy({ ingress: [] }),
        }),
      ),
    ],
  },
  {
    name: 'declared-names',
    about: 'Names whose form the type declares are told about last, and not as prefixes',
    steps: [
      ...[{ name: 'A' }, { generateName: 'A-', name: 'a_b' }, { name: 'a'.repeat(254) }, {}].flatMap((metadata, i) => [
        post(`controller-${i}`, '/api/v1/namespaces/default/replicationcontrollers', { metadata, spec: {} }),
        post(`class-${i}`, '/apis/resource.k8s.io/v1/deviceclasses', { metadata, spec: {} }),
      ]),
      ...['fieldSelector=metadata.name%3Detcd-0', 'fieldSelector=a%3Db', 'labelSelector=a%3Db'].map((selector, i) =>
        get(`components-${i}`, `/api/v1/componentstatuses?${selector}`),
      ),
    ],
  },
  {
    name: 'selector-cells',
    about: 'Selectors are printed in the order of their text',
    steps: [
      post('service', '/api/v1/namespaces/default/services', {
        metadata: { name: 'selecting' },
        spec: { ports: [{ port: 80 }], clusterIP: 'None', selector: { 'a.b/c': 'd', a: 'e', 'a-b': 'f' } },
      }),
      get('table', '/api/v1/namespaces/default/services/selecting', { headers: TABLE }),
    ],
  },
  {
    name: 'changes-shown',
    about: 'What is refused is shown as the internal version has it, whose fields have names of their own',
    steps: [
      post('set', SETS, setWithClaim('1Gi')),
      put('set-larger-claim', `${SETS}/claiming`, setWithClaim('2Gi')),
      post('pod', '/api/v1/namespaces/default/pods', podWith([{ name: 'v', emptyDir: {} }])),
      put(
        'pod-volumes',
        '/api/v1/namespaces/default/pods/volumes',
        podWith([
          { name: 'a', rbd: { monitors: ['m'], image: 'i', pool: 'p', user: 'u' } },
          { name: 'b', glusterfs: { endpoints: 'e', path: 'p' } },
          { name: 'c', azureDisk: { diskName: 'n', diskURI: 'u' } },
        ]),
      ),
      post('pod-with-host-ip', '/api/v1/namespaces/default/pods?dryRun=All', {
        metadata: { name: 'ports' },
        spec: { containers: [{ name: 'c', image: 'i', ports: [{ containerPort: 80, hostIP: '10.1.2.3' }] }] },
      }),
      post('pod-with-file-key', '/api/v1/namespaces/default/pods?dryRun=All', {
        metadata: { name: 'keys' },
        spec: {
          volumes: [{ name: 'v', emptyDir: {} }],
          containers: [
            {
              name: 'c',
              image: 'i',
              env: [{ name: 'E', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'p', key: 'K' } } }],
            },
          ],
        },
      }),
    ],
  },
  {
    name: 'zero-times',
    about: "Go's zero time is no time, and still given",
    steps: ['0001-01-01T00:00:00.000000Z', '0001-01-01T00:00:00.000001Z', '0001-01-01T00:00:00Z', null].flatMap(
      (time, i) => [
        post(`lease-${i}`, '/apis/coordination.k8s.io/v1/namespaces/default/leases', {
          metadata: { name: `zero-${i}` },
          spec: { acquireTime: time },
        }),
        post(`event-${i}`, '/apis/events.k8s.io/v1/namespaces/default/events', {
          metadata: { name: `zero-${i}` },
          regarding: { namespace: 'default' },
          eventTime: time,
          series: { count: 2, lastObservedTime: time },
          reportingController: 'example.com/c',
          reportingInstance: 'i',
          action: 'a',
          reason: 'r',
          type: 'Normal',
        }),
        post(`node-${i}`, '/api/v1/nodes', {
          metadata: { name: `zero-${i}` },
          spec: { taints: [{ key: 'a', effect: 'NoSchedule', timeAdded: time }] },
        }),
      ],
    ),
  },
  {
    name: 'yaml-integers',
    about: 'Integers in YAML that no int64 holds',
    steps: [
      '9223372036854775807',
      '9223372036854775808',
      '18446744073709551615',
      '18446744073709551616',
      '0x8000000000000000',
    ].flatMap((integer, i) => {
      const pod = (id: string, fields: string): Step => ({
        id: `${id}-${i}`,
        method: 'POST',
        path: '/api/v1/namespaces/default/pods?dryRun=All',
        rawBody: `apiVersion: v1\nkind: Pod\nmetadata: {name: 'integer-${i}'}\nspec:\n  ${fields}\n`,
        headers: { 'content-type': 'application/yaml' },
      })
      const limits = `resources: {limits: {cpu: ${integer}}}`
      return [
        pod('seconds', `{terminationGracePeriodSeconds: ${integer}, containers: [{name: a, image: a}]}`),
        pod('cpu', `containers: [{name: a, image: a, ${limits}}]`),
      ]
    }),
  },
  {
    name: 'job-condition-patterns',
    about: 'The limit on onPodConditions in a pod failure policy',
    steps: [20, 21].flatMap((length) => {
      const onPodConditions = Array.from({ length }, (_, i) => ({ type: `Type${i}`, status: 'True' }))
      const spec = {
        template: { spec: RUN_ONCE },
        podFailurePolicy: { rules: [{ action: 'Ignore', onPodConditions }] },
      }
      const metadata = { name: `patterns-${length}` }
      return [
        post(`job-${length}`, `${BATCH}/jobs`, { metadata, spec }),
        post(`cronjob-${length}`, `${BATCH}/cronjobs`, {
          metadata,
          spec: { schedule: '@daily', jobTemplate: { spec } },
        }),
      ]
    }),
  },
  {
    name: 'init-container-annotations',
    about: 'Pods and their templates lose the annotations that preceded spec.initContainers',
    steps: [
      post('pod', `${CORE}/pods`, { metadata: { name: 'legacy', ...LEGACY }, spec: RUN_ONCE }),
      patch('pod-patch', `${CORE}/pods/legacy`, 'merge', { metadata: LEGACY }),
      patch('pod-status', `${CORE}/pods/legacy/status`, 'merge', { metadata: LEGACY }),
      post('binding', `${CORE}/pods/legacy/binding`, {
        metadata: { name: 'legacy', annotations: { ...LEGACY.annotations, kept: 'yes' } },
        target: { name: 'node' },
      }),
      get('bound', `${CORE}/pods/legacy`),
      post('podtemplate', `${CORE}/podtemplates`, {
        metadata: { name: 'legacy' },
        template: { metadata: LEGACY, spec: RUN_ONCE },
      }),
      post('cronjob', `${BATCH}/cronjobs`, {
        metadata: { name: 'legacy' },
        spec: {
          schedule: '@daily',
          jobTemplate: { metadata: LEGACY, spec: { template: { metadata: LEGACY, spec: RUN_ONCE } } },
        },
      }),
      post('deployment', DEPLOYMENTS, {
        metadata: { name: 'legacy', ...LEGACY },
        spec: {
          selector: { matchLabels: { a: 'b' } },
          template: { metadata: { labels: { a: 'b' }, ...LEGACY }, spec: { containers: RUN_ONCE.containers } },
        },
      }),
      patch('deployment-patch', `${DEPLOYMENTS}/legacy`, 'merge', { spec: { template: { metadata: LEGACY } } }),
    ],
  },
  {
    name: 'month-long-watch',
    about: 'A watch stays open with a timeout beyond the range of JavaScript timers',
    steps: [
      watch('watch', `${CORE}/configmaps?watch=true&timeoutSeconds=2592000`),
      { sleep: 1000 },
      post('create', `${CORE}/configmaps`, cmBody('late')),
      collect('watch', { count: 1 }),
    ],
  },
] satisfies Scenario[]
