import type { Scenario } from '../../engine/scenario.ts'
import { cmBody, del, get, ns, patch, post, put } from '../../engine/steps.ts'

/*
 * Tests the built-in admission plugins. Each scenario covers one or two of them.
 */

const pods = (namespace: string): string => `/api/v1/namespaces/${namespace}/pods`

const pod = (name: string, spec: object = {}, container: object = {}): object => ({
  metadata: { name },
  spec: { containers: [{ name: 'a', image: 'a', ...container }], ...spec },
})

const resources = (requests?: object, limits?: object): object => ({ resources: { requests, limits } })

/** Creates a ResourceQuota and sets its status, because no quota controller is running. */
const quota = (
  namespace: string,
  name: string,
  hard: Readonly<Record<string, string>>,
  spec: object = {},
): object[] => {
  const path = `/api/v1/namespaces/${namespace}/resourcequotas`
  const used = Object.fromEntries(Object.keys(hard).map((entry) => [entry, '0']))
  return [
    post(`quota-${name}`, path, { metadata: { name }, spec: { hard, ...spec } }),
    patch(`used-${name}`, `${path}/${name}/status`, 'merge', { status: { hard, used } }),
  ]
}

const used = (namespace: string, id: string): object =>
  get(`used-${id}`, `/api/v1/namespaces/${namespace}/resourcequotas`)

/** Certificate requests with `O=system:masters` and with `O=dev`. */
const MASTERS =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIaE1JR0lBZ0VBTUNZeEZ6QVZCZ05WQkFvTURuTjVjM1JsYlRwdFlYTjBaWEp6TVFzd0NRWURWUVFEREFKdApaVEJaTUJNR0J5cUdTTTQ5QWdFR0NDcUdTTTQ5QXdFSEEwSUFCS2RETVhWTy9ndFd3VWZXdkNtY3Z2ajFxbzY3Ci96R3JwSUJ0YTM1c09land2ekxLbU9POTJYTHFZelVjYS9wdDBzS1FFMy96bEFUMXhnaEo5NHN4RWZ1Z0FEQUsKQmdncWhrak9QUVFEQWdOSUFEQkZBaUIyUkdnTitoeFZFSXVHSmNVb3pLTDdrdE82angwSVZDQ1BOTEFLanQwLwpaZ0loQU0zeXFjZFRTdS9XMlZadHlyRnIzZFhJM3V6RDBwNmorbVk1cExrSkdzUm8KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg=='
const DEVELOPER =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIVU1IMENBUUF3R3pFTU1Bb0dBMVVFQ2d3RFpHVjJNUXN3Q1FZRFZRUUREQUp0WlRCWk1CTUdCeXFHU000OQpBZ0VHQ0NxR1NNNDlBd0VIQTBJQUJOQWhXdndtYjVLSnJEelZJSmkzYXMrY29DTWNhbndUWjNORkF2Q1BqRS9ECmdQNHZ2SHB5RFdRR2ZWUjJXTk1zY0hSeUVRYm5ZN3VFM3FmdlBzckZ3TjJnQURBS0JnZ3Foa2pPUFFRREFnTkgKQURCRUFpQWRUM1NNTXhMZTU4TlRDSHJCd0dSRDJDN2JzZUZUYi9tbkdzMWIrbDljYUFJZ0dpa0xqOU5oemlkYQpsZ3RBajM2OEg0OGV3QVNUQ2loT0oxalA4QjRJQndrPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K'

const request = (name: string, text: string, signerName = 'kubernetes.io/kube-apiserver-client'): object =>
  post(name, '/apis/certificates.k8s.io/v1/certificatesigningrequests', {
    metadata: { name },
    spec: { request: text, signerName, usages: ['client auth'] },
  })

export default [
  {
    name: 'plugin-namespace-lifecycle',
    about: 'what comes into namespaces that are missing or end, and which namespaces stay',
    steps: [
      post('missing', '/api/v1/namespaces/none/configmaps', cmBody('a')),
      post('missing-binding', `${pods('none')}/a/binding`, {
        metadata: { name: 'a' },
        target: { kind: 'Node', name: 'n' },
      }),
      post('missing-eviction', `${pods('none')}/a/eviction`, { metadata: { name: 'a' } }),
      post('missing-token', '/api/v1/namespaces/none/serviceaccounts/a/token', {}),
      post('missing-review', '/apis/authorization.k8s.io/v1/namespaces/none/localsubjectaccessreviews', {
        metadata: { namespace: 'none' },
        spec: { user: 'a', resourceAttributes: { namespace: 'none', verb: 'get' } },
      }),
      ns('p-a'),
      post('before', '/api/v1/namespaces/p-a/configmaps', cmBody('a')),
      post('account', '/api/v1/namespaces/p-a/serviceaccounts', { metadata: { name: 'default' } }),
      del('end', '/api/v1/namespaces/p-a'),
      post('late', '/api/v1/namespaces/p-a/configmaps', cmBody('b')),
      post('late-generated', '/api/v1/namespaces/p-a/configmaps', { metadata: { generateName: 'x-' } }),
      post('late-eviction', `${pods('p-a')}/a/eviction`, { metadata: { name: 'a' } }),
      post('late-token', '/api/v1/namespaces/p-a/serviceaccounts/default/token', {}),
      put('late-update', '/api/v1/namespaces/p-a/configmaps/a', cmBody('a', { k: 'w' })),
      patch('late-apply', '/api/v1/namespaces/p-a/configmaps/c?fieldManager=me', 'apply', cmBody('c')),
      ...['default', 'kube-system', 'kube-public', 'kube-node-lease'].map((name) =>
        del(`delete-${name}`, `/api/v1/namespaces/${name}?dryRun=All`),
      ),
    ],
  },
  {
    name: 'plugin-limit-ranger',
    about: 'defaults and bounds of LimitRanges for pods and claims',
    steps: [
      ns('p-b'),
      post('account', '/api/v1/namespaces/p-b/serviceaccounts', { metadata: { name: 'default' } }),
      post('range', '/api/v1/namespaces/p-b/limitranges', {
        metadata: { name: 'a' },
        spec: {
          limits: [
            {
              type: 'Container',
              default: { cpu: '1' },
              defaultRequest: { cpu: '500m', memory: '1Mi' },
              min: { cpu: '100m' },
            },
            { type: 'Container', max: { memory: '1Gi' }, maxLimitRequestRatio: { cpu: '4' } },
            { type: 'Pod', max: { cpu: '3' } },
            { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '5Gi' } },
          ],
        },
      }),
      { sleep: 500 },
      post('defaults', pods('p-b'), pod('defaults', { initContainers: [{ name: 'i', image: 'i' }] })),
      post('own', pods('p-b'), pod('own', {}, resources({ cpu: '200m' }, { cpu: '600m', memory: '1Mi' }))),
      post('below', pods('p-b'), pod('below', {}, resources({ cpu: '50m' }, { cpu: '60m' }))),
      post('above', pods('p-b'), pod('above', {}, resources({}, { memory: '2Gi' }))),
      post('ratio', pods('p-b'), pod('ratio', {}, resources({ cpu: '100m' }, { cpu: '1' }))),
      post('whole', pods('p-b'), pod('whole', {}, resources({ cpu: '2' }, { cpu: '4', memory: '1Mi' }))),
      patch('resize', `${pods('p-b')}/own/resize`, 'strategic', {
        spec: { containers: [{ name: 'a', ...resources({ cpu: '50m' }) }] },
      }),
      patch('resize-well', `${pods('p-b')}/own/resize`, 'strategic', {
        spec: { containers: [{ name: 'a', ...resources({ cpu: '300m' }) }] },
      }),
      ...['500Mi', '1Gi', '6Gi'].map((storage) =>
        post(`claim-${storage}`, '/api/v1/namespaces/p-b/persistentvolumeclaims', {
          metadata: { name: storage.toLowerCase() },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
        }),
      ),
    ],
  },
  {
    name: 'plugin-priority',
    about: 'priorities of pods by their classes, and of the default one',
    steps: [
      ns('p-c'),
      post('account', '/api/v1/namespaces/p-c/serviceaccounts', { metadata: { name: 'default' } }),
      post('none', pods('p-c'), pod('none')),
      post('high', '/apis/scheduling.k8s.io/v1/priorityclasses', {
        metadata: { name: 'high' },
        value: 1000,
        preemptionPolicy: 'Never',
      }),
      post('usual', '/apis/scheduling.k8s.io/v1/priorityclasses', {
        metadata: { name: 'usual' },
        value: 10,
        globalDefault: true,
      }),
      { sleep: 500 },
      post('second-usual', '/apis/scheduling.k8s.io/v1/priorityclasses', {
        metadata: { name: 'second' },
        value: 11,
        globalDefault: true,
      }),
      patch('high-usual', '/apis/scheduling.k8s.io/v1/priorityclasses/high', 'merge', { globalDefault: true }),
      patch('usual-still', '/apis/scheduling.k8s.io/v1/priorityclasses/usual', 'merge', { description: 'x' }),
      post('by-default', pods('p-c'), pod('by-default')),
      post('by-name', pods('p-c'), pod('by-name', { priorityClassName: 'high' })),
      post('unknown', pods('p-c'), pod('unknown', { priorityClassName: 'nope' })),
      post('own-number', pods('p-c'), pod('own-number', { priority: 5 })),
      post('same-number', pods('p-c'), pod('same-number', { priority: 10 })),
      post(
        'own-policy',
        pods('p-c'),
        pod('own-policy', { priorityClassName: 'high', preemptionPolicy: 'PreemptLowerPriority' }),
      ),
      post('system', pods('p-c'), pod('system', { priorityClassName: 'system-node-critical' })),
      put('update', `${pods('p-c')}/by-name`, pod('by-name', { priorityClassName: 'high' })),
    ],
  },
  {
    name: 'plugin-runtime-class',
    about: 'what pods get of their runtime class',
    steps: [
      ns('p-d'),
      post('account', '/api/v1/namespaces/p-d/serviceaccounts', { metadata: { name: 'default' } }),
      post('class', '/apis/node.k8s.io/v1/runtimeclasses', {
        metadata: { name: 'heavy' },
        handler: 'heavy',
        overhead: { podFixed: { cpu: '100m', memory: '10Mi' } },
        scheduling: { nodeSelector: { kind: 'heavy' }, tolerations: [{ key: 'heavy', operator: 'Exists' }] },
      }),
      post('plain-class', '/apis/node.k8s.io/v1/runtimeclasses', { metadata: { name: 'plain' }, handler: 'plain' }),
      { sleep: 500 },
      post('heavy', pods('p-d'), pod('heavy', { runtimeClassName: 'heavy' })),
      post(
        'merged',
        pods('p-d'),
        pod('merged', { runtimeClassName: 'heavy', nodeSelector: { a: 'b' }, tolerations: [{ operator: 'Exists' }] }),
      ),
      post('conflict', pods('p-d'), pod('conflict', { runtimeClassName: 'heavy', nodeSelector: { kind: 'light' } })),
      post(
        'same-overhead',
        pods('p-d'),
        pod('same-overhead', { runtimeClassName: 'heavy', overhead: { cpu: '100m', memory: '10Mi' } }),
      ),
      post('other-overhead', pods('p-d'), pod('other-overhead', { runtimeClassName: 'heavy', overhead: { cpu: '1' } })),
      post('no-overhead', pods('p-d'), pod('no-overhead', { runtimeClassName: 'plain', overhead: { cpu: '1' } })),
      post('classless', pods('p-d'), pod('classless', { overhead: { cpu: '1' } })),
      post('unknown', pods('p-d'), pod('unknown', { runtimeClassName: 'nope' })),
    ],
  },
  {
    name: 'plugin-topology',
    about: 'pods are labelled with the zone and region of their node, nodes tainted',
    steps: [
      ns('p-e'),
      post('account', '/api/v1/namespaces/p-e/serviceaccounts', { metadata: { name: 'default' } }),
      post('node', '/api/v1/nodes', {
        metadata: {
          name: 'n',
          labels: {
            'topology.kubernetes.io/zone': 'a',
            'topology.kubernetes.io/region': 'r',
            'topology.kubernetes.io/rack': '1',
          },
        },
      }),
      post('tainted', '/api/v1/nodes', {
        metadata: { name: 'm' },
        spec: { taints: [{ key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }] },
      }),
      { sleep: 500 },
      post('assigned', pods('p-e'), {
        ...pod('assigned', { nodeName: 'n' }),
        metadata: { name: 'assigned', labels: { a: 'b', 'topology.kubernetes.io/zone': 'x' } },
      }),
      post('elsewhere', pods('p-e'), pod('elsewhere', { nodeName: 'nope' })),
      post('pending', pods('p-e'), pod('pending')),
      post('bind', `${pods('p-e')}/pending/binding`, {
        metadata: { name: 'pending' },
        target: { kind: 'Node', name: 'n' },
      }),
      get('bound', `${pods('p-e')}/pending`),
      post('pending-still', pods('p-e'), pod('kindless')),
      post('bind-kindless', `${pods('p-e')}/kindless/binding`, {
        metadata: { name: 'kindless' },
        target: { name: 'n' },
      }),
      get('bound-kindless', `${pods('p-e')}/kindless`),
    ],
  },
  {
    name: 'plugin-classes',
    about: 'default classes of claims and ingresses, protection, and claims that grow',
    steps: [
      ns('p-f'),
      ...['first', 'second'].map((name) =>
        post(`storage-${name}`, '/apis/storage.k8s.io/v1/storageclasses', {
          metadata: { name, annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
          provisioner: 'x',
          allowVolumeExpansion: name === 'first',
        }),
      ),
      post('ingress-class', '/apis/networking.k8s.io/v1/ingressclasses', {
        metadata: { name: 'usual', annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
        spec: { controller: 'example.com/x' },
      }),
      { sleep: 500 },
      ...Object.entries({ none: {}, empty: { storageClassName: '' }, own: { storageClassName: 'second' } }).map(
        ([name, spec]) =>
          post(`claim-${name}`, '/api/v1/namespaces/p-f/persistentvolumeclaims', {
            metadata: { name },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec },
          }),
      ),
      post('ingress', '/apis/networking.k8s.io/v1/namespaces/p-f/ingresses', {
        metadata: { name: 'a' },
        spec: { defaultBackend: { service: { name: 'a', port: { number: 80 } } } },
      }),
      post('annotated', '/apis/networking.k8s.io/v1/namespaces/p-f/ingresses', {
        metadata: { name: 'b', annotations: { 'kubernetes.io/ingress.class': 'old' } },
        spec: { defaultBackend: { service: { name: 'a', port: { number: 80 } } } },
      }),
      patch('grow-pending', '/api/v1/namespaces/p-f/persistentvolumeclaims/none', 'merge', {
        spec: { resources: { requests: { storage: '2Gi' } } },
      }),
      ...['none', 'own'].flatMap((name) => [
        patch(`bound-${name}`, `/api/v1/namespaces/p-f/persistentvolumeclaims/${name}/status`, 'merge', {
          status: { phase: 'Bound' },
        }),
        patch(`grow-${name}`, `/api/v1/namespaces/p-f/persistentvolumeclaims/${name}`, 'merge', {
          spec: { resources: { requests: { storage: '2Gi' } } },
        }),
      ]),
    ],
  },
  {
    name: 'plugin-certificates',
    about: 'certificates that nobody gets, and their approval',
    steps: [
      request('masters', MASTERS),
      request('developer', DEVELOPER),
      request('masters-elsewhere', MASTERS, 'example.com/x'),
      { id: 'get', method: 'GET', path: '/apis/certificates.k8s.io/v1/certificatesigningrequests/developer' },
      patch('approve', '/apis/certificates.k8s.io/v1/certificatesigningrequests/developer/approval', 'merge', {
        status: { conditions: [{ type: 'Approved', status: 'True', reason: 'a', message: 'b' }] },
      }),
    ],
  },
  {
    name: 'plugin-quota-pods',
    about: 'quotas on what pods ask for, in their scopes',
    steps: [
      ns('p-g'),
      post('account', '/api/v1/namespaces/p-g/serviceaccounts', { metadata: { name: 'default' } }),
      ...quota('p-g', 'all', { pods: '4', 'requests.cpu': '1', 'limits.memory': '1Gi' }),
      ...quota('p-g', 'best-effort', { pods: '1' }, { scopes: ['BestEffort'] }),
      ...quota('p-g', 'terminating', { pods: '1', cpu: '1' }, { scopes: ['Terminating'] }),
      ...quota(
        'p-g',
        'classes',
        { pods: '1' },
        {
          scopeSelector: {
            matchExpressions: [{ scopeName: 'PriorityClass', operator: 'In', values: ['system-node-critical'] }],
          },
        },
      ),
      { sleep: 1000 },
      post('bare', pods('p-g'), pod('bare')),
      post('fits', pods('p-g'), pod('fits', {}, resources({ cpu: '600m' }, { cpu: '1', memory: '100Mi' }))),
      post('too-much', pods('p-g'), pod('too-much', {}, resources({ cpu: '600m' }, { memory: '100Mi' }))),
      post(
        'ends',
        pods('p-g'),
        pod('ends', { activeDeadlineSeconds: 10 }, resources({ cpu: '100m' }, { memory: '1Mi' })),
      ),
      post(
        'ends-too',
        pods('p-g'),
        pod('ends-too', { activeDeadlineSeconds: 10 }, resources({ cpu: '100m' }, { memory: '1Mi' })),
      ),
      post(
        'critical',
        pods('p-g'),
        pod('critical', { priorityClassName: 'system-node-critical' }, resources({ cpu: '100m' }, { memory: '1Mi' })),
      ),
      post('dry', `${pods('p-g')}?dryRun=All`, pod('dry', {}, resources({ cpu: '1m' }, { memory: '1Mi' }))),
      patch('deadline', `${pods('p-g')}/fits`, 'merge', { spec: { activeDeadlineSeconds: 10 } }),
      used('p-g', 'pods'),
      del('delete', `${pods('p-g')}/fits?gracePeriodSeconds=0`),
      used('p-g', 'after'),
    ],
  },
  {
    name: 'plugin-quota-objects',
    about: 'quotas on services, claims and objects of any kind, when they are made and changed',
    steps: [
      ns('p-h'),
      ...quota('p-h', 'all', {
        services: '3',
        'services.nodeports': '2',
        'services.loadbalancers': '1',
        'requests.storage': '3Gi',
        'fast.storageclass.storage.k8s.io/persistentvolumeclaims': '1',
        'count/configmaps': '1',
        'count/deployments.apps': '0',
        'count/resourceclaims.resource.k8s.io': '2',
        'gpu.deviceclass.resource.k8s.io/devices': '3',
      }),
      post('uncounted', '/api/v1/namespaces/p-h/resourcequotas', {
        metadata: { name: 'uncounted' },
        spec: { hard: { secrets: '1' } },
      }),
      patch('uncounted-hard', '/api/v1/namespaces/p-h/resourcequotas/uncounted/status', 'merge', {
        status: { hard: { secrets: '1' } },
      }),
      { sleep: 1000 },
      ...['a', 'b'].map((name) => post(`map-${name}`, '/api/v1/namespaces/p-h/configmaps', cmBody(name))),
      post('secret', '/api/v1/namespaces/p-h/secrets', { metadata: { name: 'a' } }),
      post('deployment', '/apis/apps/v1/namespaces/p-h/deployments', {
        metadata: { name: 'a' },
        spec: {
          selector: { matchLabels: { a: 'b' } },
          template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'a' }] } },
        },
      }),
      post('service', '/api/v1/namespaces/p-h/services', {
        metadata: { name: 'a' },
        spec: { clusterIP: '10.0.0.77', ports: [{ port: 1 }] },
      }),
      patch('node-port', '/api/v1/namespaces/p-h/services/a', 'merge', {
        spec: { type: 'NodePort', ports: [{ port: 1, nodePort: 30_001 }] },
      }),
      patch('more-ports', '/api/v1/namespaces/p-h/services/a', 'merge', {
        spec: { ports: [1, 2, 3].map((port) => ({ name: `p${port}`, port, nodePort: 30_000 + port })) },
      }),
      patch('balanced', '/api/v1/namespaces/p-h/services/a', 'merge', { spec: { type: 'LoadBalancer' } }),
      ...['1Gi', '2500Mi'].map((storage) =>
        post(`claim-${storage}`, '/api/v1/namespaces/p-h/persistentvolumeclaims', {
          metadata: { name: storage.toLowerCase() },
          spec: { accessModes: ['ReadWriteOnce'], storageClassName: 'fast', resources: { requests: { storage } } },
        }),
      ),
      ...[2, 2].map((count, i) =>
        post(`devices-${i}`, '/apis/resource.k8s.io/v1/namespaces/p-h/resourceclaims', {
          metadata: { name: `c${i}` },
          spec: { devices: { requests: [{ name: 'a', exactly: { deviceClassName: 'gpu', count } }] } },
        }),
      ),
      used('p-h', 'objects'),
    ],
  },
  {
    name: 'plugin-service-account',
    about: 'accounts and tokens of pods, where the plugin is on',
    admissionPlugins: { ServiceAccount: true },
    generatedNames: ['kube-api-access-'],
    steps: [
      ns('p-i'),
      post('missing', pods('p-i'), pod('missing', { serviceAccountName: 'nope' })),
      post('account', '/api/v1/namespaces/p-i/serviceaccounts', {
        metadata: { name: 'default' },
        imagePullSecrets: [{ name: 'pull' }],
      }),
      post('strict', '/api/v1/namespaces/p-i/serviceaccounts', {
        metadata: { name: 'strict', annotations: { 'kubernetes.io/enforce-mountable-secrets': 'true' } },
        secrets: [{ name: 'mine' }],
      }),
      post('tokenless', '/api/v1/namespaces/p-i/serviceaccounts', {
        metadata: { name: 'tokenless' },
        automountServiceAccountToken: false,
      }),
      { sleep: 500 },
      post('pod', pods('p-i'), pod('pod', { initContainers: [{ name: 'i', image: 'i' }] })),
      post('own-secrets', pods('p-i'), pod('own-secrets', { imagePullSecrets: [{ name: 'other' }] })),
      post('no-token', pods('p-i'), pod('no-token', { automountServiceAccountToken: false })),
      post('no-account-token', pods('p-i'), pod('no-account-token', { serviceAccountName: 'tokenless' })),
      post(
        'own-mount',
        pods('p-i'),
        pod(
          'own-mount',
          { volumes: [{ name: 'v', emptyDir: {} }] },
          {
            volumeMounts: [{ name: 'v', mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' }],
          },
        ),
      ),
      post(
        'strict-volume',
        pods('p-i'),
        pod('strict-volume', {
          serviceAccountName: 'strict',
          volumes: [{ name: 'v', secret: { secretName: 'theirs' } }],
        }),
      ),
      post(
        'strict-env',
        pods('p-i'),
        pod(
          'strict-env',
          { serviceAccountName: 'strict' },
          {
            env: [{ name: 'E', valueFrom: { secretKeyRef: { name: 'theirs', key: 'k' } } }],
          },
        ),
      ),
      post(
        'strict-pull',
        pods('p-i'),
        pod('strict-pull', { serviceAccountName: 'strict', imagePullSecrets: [{ name: 'x' }] }),
      ),
      post(
        'strict-fine',
        pods('p-i'),
        pod('strict-fine', { serviceAccountName: 'strict', volumes: [{ name: 'v', secret: { secretName: 'mine' } }] }),
      ),
      post('mirror', pods('p-i'), {
        ...pod('mirror', { nodeName: 'n', serviceAccountName: 'default' }),
        metadata: { name: 'mirror', annotations: { 'kubernetes.io/config.mirror': 'x' } },
      }),
    ],
  },
  {
    name: 'plugin-node-features',
    about: 'pods that change in ways that their node may not know',
    steps: [
      ns('p-k'),
      ...Object.entries({ old: [], young: ['InPlacePodLevelResourcesVerticalScaling'] }).flatMap(
        ([name, declaredFeatures]) => [
          post(name, '/api/v1/nodes', { metadata: { name, labels: { 'kubernetes.io/os': 'linux' } } }),
          patch(`${name}-status`, `/api/v1/nodes/${name}/status`, 'merge', {
            status: { allocatable: { cpu: '8', memory: '8Gi' }, declaredFeatures },
          }),
          post(`pod-${name}`, pods('p-k'), {
            metadata: { name },
            spec: {
              nodeName: name,
              resources: { requests: { cpu: '1' }, limits: { cpu: '2' } },
              initContainers: [{ name: 'i', image: 'i', resources: { requests: { cpu: '1' } } }],
              containers: [{ name: 'a', image: 'a', resources: { requests: { cpu: '1' } } }],
            },
          }),
        ],
      ),
      { sleep: 1000 },
      ...['old', 'young'].flatMap((name) => [
        patch(`container-${name}`, `${pods('p-k')}/${name}/resize`, 'strategic', {
          spec: { containers: [{ name: 'a', resources: { requests: { cpu: '900m' } } }] },
        }),
        patch(`whole-${name}`, `${pods('p-k')}/${name}/resize`, 'strategic', {
          spec: { resources: { requests: { cpu: '1500m' } } },
        }),
        patch(`init-${name}`, `${pods('p-k')}/${name}/resize`, 'strategic', {
          spec: { initContainers: [{ name: 'i', resources: { requests: { cpu: '800m' } } }] },
        }),
      ]),
    ],
  },
  {
    name: 'plugin-pod-security',
    about: 'what templates of pods are warned of that the standards of their namespace do not want',
    steps: [
      post('namespace', '/api/v1/namespaces', {
        metadata: { name: 'p-j', labels: { 'pod-security.kubernetes.io/warn': 'baseline' } },
      }),
      ...Object.entries({
        unconfined: { 'container.apparmor.security.beta.kubernetes.io/a': 'unconfined' },
        local: { 'container.apparmor.security.beta.kubernetes.io/a': 'localhost/x' },
        odd: { 'container.apparmor.security.beta.kubernetes.io/a': 'odd' },
        elsewhere: { 'container.apparmor.security.beta.kubernetes.io/b': 'runtime/default' },
        seccomp: {
          'seccomp.security.alpha.kubernetes.io/pod': 'runtime/default',
          'container.seccomp.security.alpha.kubernetes.io/a': 'unconfined',
        },
      }).map(([name, annotations]) =>
        post(name, '/apis/apps/v1/namespaces/p-j/deployments', {
          metadata: { name },
          spec: {
            selector: { matchLabels: { a: 'b' } },
            template: {
              metadata: { labels: { a: 'b' }, annotations },
              spec: { overhead: { memory: '100m' }, containers: [{ name: 'a', image: 'a' }] },
            },
          },
        }),
      ),
      post('same', '/apis/apps/v1/namespaces/p-j/deployments', {
        metadata: { name: 'same' },
        spec: {
          selector: { matchLabels: { a: 'b' } },
          template: {
            metadata: {
              labels: { a: 'b' },
              annotations: { 'container.apparmor.security.beta.kubernetes.io/a': 'runtime/default' },
            },
            spec: {
              securityContext: { appArmorProfile: { type: 'RuntimeDefault' } },
              containers: [{ name: 'a', image: 'a' }],
            },
          },
        },
      }),
    ],
  },
] as readonly Scenario[]
