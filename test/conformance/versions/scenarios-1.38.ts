// Scenarios that only Kubernetes 1.38 runs. They have no main recording, so recorded-1.38.json has all their responses.
import type { Scenario, Step } from '../engine/scenario.ts'
import { cmBody, del, get, ns, patch, post, put } from '../engine/steps.ts'

const gates = { ConsistentListFromCacheSkipTimeoutFallback: true }
const thaw: Step = { control: 'thaw' }
const core = (namespace: string, resource: string): string => `/api/v1/namespaces/${namespace}/${resource}`
const versionOf = (step: string): string => `\${${step}:metadata.resourceVersion}`

/**
 * Freezes the caches once those of `collections` have reached etcd's revision. A consistent read then succeeds until
 * the next write, so a request with several steps stores the first and times out in a later one.
 */
function freezeWhenCurrent(id: string, ...collections: string[]): Step[] {
  const lists = collections.map((path, i) => get(`${id}-${i}`, `${path}?labelSelector=absent`))
  return [...lists, { control: 'freeze' }]
}

const podBody = (name: string, spec: object = {}): object => ({
  metadata: { name, labels: { app: 'x' } },
  spec: { containers: [{ name: 'c', image: 'i' }], ...spec },
})

function singleWrites(): Scenario {
  const path = core('v-writes', 'configmaps')
  const steps: Step[] = [
    ns('v-writes'),
    post('cached', path, cmBody('cached')),
    post('untouched', path, cmBody('untouched')),
    ...freezeWhenCurrent('warm', path),
    post('uncached', path, cmBody('uncached')),
    put('update-uncached', `${path}/uncached`, cmBody('uncached', { k: '2' })),
    patch('patch-current', `${path}/cached`, 'merge', { data: { k: '2' } }),
    patch('patch-stale', `${path}/cached`, 'merge', { data: { k: '3' } }),
    put('conflict', `${path}/untouched`, cmBody('untouched', { k: '2' }, { resourceVersion: versionOf('cached') })),
    patch('apply-new', `${path}/applied?fieldManager=golden`, 'apply', cmBody('applied')),
    del('delete', `${path}/untouched`),
    del('delete-collection', path),
    post('again', path, cmBody('uncached')),
    get('rv0-list', `${path}?resourceVersion=0`),
    thaw,
    get('stored', path),
  ]
  return { name: 'lag429-single-writes', about: 'A write of one step that gets 429 stores nothing', gates, steps }
}

function collectionDelete(): Scenario {
  const path = core('v-collection', 'configmaps')
  const steps: Step[] = [
    ns('v-collection'),
    ...['a', 'b', 'c', 'd', 'e', 'f'].map((name) => post(name, path, cmBody(name))),
    ...freezeWhenCurrent('warm', path),
    del('limited', `${path}?limit=2`),
    thaw,
    get('after-limited', path),
    del('limited-again', `${path}?limit=2`),
    ...freezeWhenCurrent('warm-again', path),
    del('unlimited', path),
    thaw,
    get('after-unlimited', path),
    del('unlimited-again', path),
    get('empty', path),
  ]
  const about = 'A collection delete gets 429 after its first object, and a retry with a limit deletes too many'
  return { name: 'lag429-partial-collection-delete', about, gates, steps }
}

function podDelete(): Scenario {
  const path = core('v-pod', 'pods')
  const options = { preconditions: { resourceVersion: versionOf('pod') } }
  const steps: Step[] = [
    ns('v-pod'),
    post('pod', path, podBody('a')),
    ...freezeWhenCurrent('warm', path),
    del('delete', `${path}/a`, options),
    thaw,
    get('terminating', `${path}/a`),
    del('retry', `${path}/a`, options),
    del('retry-unconditional', `${path}/a`),
    get('gone', `${path}/a`),
  ]
  const about = "A pod's delete gets 429 after it stored the deletionTimestamp, so its retry conflicts"
  return { name: 'lag429-partial-pod-delete', about, gates, steps }
}

function eviction(): Scenario {
  const pods = core('v-eviction', 'pods')
  const budgets = '/apis/policy/v1/namespaces/v-eviction/poddisruptionbudgets'
  const evict = (id: string, name: string, deleteOptions: object = {}): Step =>
    post(id, `${pods}/${name}/eviction`, { metadata: { name }, deleteOptions })
  const unchanged = { preconditions: { resourceVersion: versionOf('pending') } }
  const steps: Step[] = [
    ns('v-eviction'),
    post('pod', pods, podBody('ready', { nodeName: 'n' })),
    patch('ready', `${pods}/ready/status`, 'merge', {
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    }),
    post('budget', budgets, {
      metadata: { name: 'b' },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'x' } } },
    }),
    patch('allow-one', `${budgets}/b/status`, 'merge', {
      status: { observedGeneration: 1, disruptionsAllowed: 1, currentHealthy: 1, desiredHealthy: 0, expectedPods: 1 },
    }),
    ...freezeWhenCurrent('warm', pods, budgets),
    evict('evict', 'ready'),
    thaw,
    get('disrupted', `${pods}/ready`),
    get('spent', `${budgets}/b`),
    evict('retry', 'ready'),
    // A pending pod skips the budget.
    post('pending', pods, podBody('pending')),
    ...freezeWhenCurrent('warm-again', pods),
    evict('evict-pending', 'pending', unchanged),
    thaw,
    evict('retry-pending', 'pending', unchanged),
    evict('dry-run', 'pending', { dryRun: ['All'] }),
    evict('retry-unconditional', 'pending'),
    get('gone', `${pods}/pending`),
  ]
  const about = 'An eviction gets 429 after it spent the budget and changed the pod, so the server refuses its retry'
  return { name: 'lag429-partial-eviction', about, gates, steps }
}

function changedResponses(): Scenario {
  const path = core('v-responses', 'configmaps')
  const deployment = '/apis/apps/v1/namespaces/v-responses/deployments/absent'
  const token = (start: string): string =>
    Buffer.from(JSON.stringify({ v: 'meta.k8s.io/v1', rv: -1, start })).toString('base64url')
  const steps: Step[] = [
    ns('v-responses'),
    post('a', path, cmBody('a')),
    post('b', path, cmBody('b')),
    get('invalid-version-grouped', `${deployment}?resourceVersion=x`),
    get('invalid-version-status', `${deployment}/status?resourceVersion=x`),
    get('invalid-version-scale', `${deployment}/scale?resourceVersion=x`),
    get('invalid-version-uncached', `${core('v-responses', 'events')}/absent?resourceVersion=x`),
    get('token-with-slash', `${path}?continue=${token('/a\0')}`),
    get('token-without-slash', `${path}?continue=${token('a\0')}`),
    get('token-of-all-namespaces', '/api/v1/configmaps?limit=1&fieldSelector=metadata.namespace%3Dv-responses'),
    get('unknown-group', '/apis/absent.example.com'),
    get('unknown-group-version', '/apis/absent.example.com/v1'),
    post('unknown-group-create', '/apis/absent.example.com/v1/things', {}),
    get('unknown-group-as-html', '/apis/absent.example.com/v1/things', { headers: { accept: 'text/html' } }),
    get('unknown-version', '/apis/apps/v9/deployments'),
    get('unknown-path', '/absent'),
  ]
  return { name: 'versions-responses', about: 'Invalid versions, continue tokens and unknown paths', steps }
}

/** The scenarios, each with the group that selects it for recording. */
export const scenarios138: readonly (Scenario & { readonly group: string })[] = [
  ...[singleWrites(), collectionDelete(), podDelete(), eviction()].map((one) => ({ ...one, group: 'lag429' })),
  { ...changedResponses(), group: 'versions' },
]
