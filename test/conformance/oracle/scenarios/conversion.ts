import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { RESPONDER } from '../../engine/responder.ts'
import { collect, del, get, ns, patch, post, put, TABLE, watch } from '../../engine/steps.ts'

const GROUP = 'stable.example.com'

const schema = (fields: readonly string[]): object => ({
  openAPIV3Schema: {
    type: 'object',
    properties: {
      spec: { type: 'object', properties: Object.fromEntries(fields.map((name) => [name, { type: 'string' }])) },
    },
  },
})

const versions = (stored: string, served: readonly string[] = ['v1', 'v2']): object[] => [
  {
    name: 'v1',
    served: served.includes('v1'),
    storage: stored === 'v1',
    schema: schema(['hostPort', 'cron']),
    additionalPrinterColumns: [{ name: 'Place', type: 'string', jsonPath: '.spec.hostPort' }],
  },
  {
    name: 'v2',
    served: served.includes('v2'),
    storage: stored === 'v2',
    schema: schema(['host', 'port', 'cron']),
    additionalPrinterColumns: [{ name: 'Host', type: 'string', jsonPath: '.spec.host' }],
  },
]

const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'

const by = (path: string): object => ({
  strategy: 'Webhook',
  webhook: { clientConfig: { url: `${RESPONDER}/${path}` }, conversionReviewVersions: ['v1'] },
})

/** Creates the CronTab CRD from the Kubernetes documentation, with the conversion webhook at `path`. */
const definition = (plural: string, path: string, spec: object = {}): RequestStep =>
  post(`definition-${plural}`, CRDS, {
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      names: { plural, kind: `${plural[0]!.toUpperCase()}${plural.slice(1)}` },
      scope: 'Namespaced',
      conversion: by(path),
      versions: versions('v1'),
      ...spec,
    },
  })

const at = (plural: string, version: string): string => `/apis/${GROUP}/${version}/namespaces/default/${plural}`

const body = (plural: string, version: string, name: string, spec: object, metadata: object = {}): object => ({
  apiVersion: `${GROUP}/${version}`,
  kind: `${plural[0]!.toUpperCase()}${plural.slice(1)}`,
  metadata: { name, ...metadata },
  spec,
})

const old = { hostPort: 'localhost:1234', cron: '* *' }
const young = { host: 'example.com', port: '80' }

const broken = [
  'convert-fails',
  'convert-silently',
  'convert-none',
  'convert-not',
  'convert-kind',
  'convert-name',
  'convert-labels',
  'convert-bad-labels',
  'convert-without-metadata',
]

const pluralOf = (path: string): string => path.replaceAll('-', '')

const selectable = (version: object, ...names: string[]): object => ({
  ...version,
  selectableFields: names.map((name) => ({ jsonPath: `.spec.${name}` })),
})

const [V1, V2] = versions('v1') as [object, object]
const [CRONTABS_V1, CRONTABS_V2] = [at('crontabs', 'v1'), at('crontabs', 'v2')]

/** A CronTab whose label and selectable field have other names in `v2`. */
const relabelling = [
  definition('crontabs', 'relabel', { versions: [selectable(V1, 'hostPort'), selectable(V2, 'host')] }),
  { sleep: 3000 },
]

const create = (name: string, tier: string, host: string): RequestStep =>
  post(`create-${name}`, CRONTABS_V1, body('crontabs', 'v1', name, { hostPort: `${host}:80` }, { labels: { tier } }))

const change = (id: string, name: string, changes: object): RequestStep =>
  patch(id, `${CRONTABS_V1}/${name}`, 'merge', changes)

const withDefault = (version: object, cron: string): object => ({
  ...version,
  schema: {
    openAPIV3Schema: {
      type: 'object',
      properties: {
        spec: { type: 'object', properties: { host: { type: 'string' }, cron: { type: 'string', default: cron } } },
      },
    },
  },
  additionalPrinterColumns: [],
})

const CRONTABS_CRD = `${CRDS}/crontabs.${GROUP}`

/** Changes the CRD, and waits until the new storage has a watch cache. */
const redefine = (id: string, spec: object): Scenario['steps'] => [
  patch(id, CRONTABS_CRD, 'merge', { spec }),
  { sleep: 3000 },
  get(`${id}-start-caches`, `${CRONTABS_V2}/none`),
  { sleep: 1500 },
]

const applyAs = (id: string, manager: string, version: string, name: string, spec: object): RequestStep =>
  patch(
    id,
    `${at('crontabs', version)}/${name}?fieldManager=${manager}`,
    'apply',
    body('crontabs', version, name, spec),
  )

const STORED_V2 = patch('stored-versions', `${CRONTABS_CRD}/status`, 'merge', { status: { storedVersions: ['v2'] } })

/** A watch cache retries an object that it cannot convert for 30 seconds. Until it gives up, a get can wait for it. */
const cacheFails = { sleep: 45_000 }

export default [
  {
    name: 'conversion-objects',
    about: 'objects in both versions of a definition with a webhook',
    steps: [
      definition('crontabs', 'convert'),
      { sleep: 3000 },
      post('create-v1', at('crontabs', 'v1'), body('crontabs', 'v1', 'a', old)),
      post('create-v2', at('crontabs', 'v2'), body('crontabs', 'v2', 'b', young, { labels: { a: 'b' } })),
      ...['v1', 'v2'].flatMap((version) => [
        get(`get-a-${version}`, `${at('crontabs', version)}/a`),
        get(`get-b-${version}`, `${at('crontabs', version)}/b`),
        get(`list-${version}`, at('crontabs', version)),
        get(`table-${version}`, at('crontabs', version), { headers: TABLE }),
      ]),
      post('invalid', at('crontabs', 'v2'), body('crontabs', 'v2', 'c', { host: 1 })),
      post('other-fields', at('crontabs', 'v2'), body('crontabs', 'v2', 'd', old)),
      put('update-v2', `${at('crontabs', 'v2')}/a`, body('crontabs', 'v2', 'a', { ...young, cron: 'x' }, {})),
      patch('patch-v2', `${at('crontabs', 'v2')}/a`, 'merge', { spec: { port: '81' } }),
      patch('patch-v1', `${at('crontabs', 'v1')}/a`, 'merge', { spec: { hostPort: 'a:82' } }),
      patch('apply-v2', `${at('crontabs', 'v2')}/e?fieldManager=me`, 'apply', body('crontabs', 'v2', 'e', young)),
      get('get-e-v1', `${at('crontabs', 'v1')}/e`),
      del('delete-v2', `${at('crontabs', 'v2')}/a`),
      del('delete-all-v2', at('crontabs', 'v2')),
    ],
  },
  {
    name: 'conversion-watches',
    about: 'watches in another version than the stored one',
    steps: [
      definition('crontabs', 'convert'),
      { sleep: 3000 },
      post('before', at('crontabs', 'v1'), body('crontabs', 'v1', 'a', old)),
      watch('watch', `${at('crontabs', 'v2')}?watch=true&resourceVersion=0`),
      post('create', at('crontabs', 'v1'), body('crontabs', 'v1', 'b', old)),
      patch('patch', `${at('crontabs', 'v2')}/b`, 'merge', { spec: { port: '81' } }),
      del('delete', `${at('crontabs', 'v1')}/a`),
      collect('watch', { count: 4 }),
    ],
  },
  {
    name: 'conversion-selectors',
    about: 'selectors of lists apply to the converted objects',
    steps: [
      ...relabelling,
      create('a', 'db', 'x'),
      create('b', 'web', 'x'),
      create('c', 'db', 'y'),
      create('d', 'db', 'y'),
      create('e', 'web', 'y'),
      create('f', 'web', 'x'),
      create('g', 'db', 'x'),
      { sleep: 1500 },
      get('label', `${CRONTABS_V2}?labelSelector=layer%3Dweb`),
      get('label-of-v1', `${CRONTABS_V2}?labelSelector=tier`),
      get('label-in-v1', `${CRONTABS_V1}?labelSelector=tier%3Dweb,!layer`),
      get('field', `${CRONTABS_V2}?fieldSelector=spec.host%3Dy`),
      get('field-of-v1', `${CRONTABS_V2}?fieldSelector=spec.hostPort%3Dy:80`),
      get('field-in-v1', `${CRONTABS_V1}?fieldSelector=spec.hostPort%3Dy:80`),
      get('both', `${CRONTABS_V2}?labelSelector=layer%3Dweb&fieldSelector=spec.host!%3Dy`),
      get('name', `${CRONTABS_V2}?labelSelector=layer%3Dweb&fieldSelector=metadata.name%3Db`),
      get('other-name', `${CRONTABS_V2}?labelSelector=layer%3Dweb&fieldSelector=metadata.name%3Da&limit=1`),
      get('cached', `${CRONTABS_V2}?labelSelector=layer%3Dweb&resourceVersion=0&limit=1`),
      get('page-1', `${CRONTABS_V2}?labelSelector=layer%3Dweb&limit=2`),
      change('after-page-1', 'f', { metadata: { labels: { tier: 'db' } } }),
      get('page-2', `${CRONTABS_V2}?labelSelector=layer%3Dweb&limit=1&continue=\${page-1:metadata.continue|uri}`),
      get('page-3', `${CRONTABS_V2}?labelSelector=layer%3Dweb&limit=1&continue=\${page-2:metadata.continue|uri}`),
      get('full-page', `${CRONTABS_V2}?labelSelector=layer%3Ddb&limit=1`),
      get('last-page', `${CRONTABS_V2}?labelSelector=layer%3Ddb&limit=5`),
      get(
        'exact',
        `${CRONTABS_V2}?labelSelector=layer%3Dweb&limit=1&resourceVersionMatch=Exact&resourceVersion=\${page-1:metadata.resourceVersion}`,
      ),
      // A new cache has no snapshots, so the storage serves the next two lists.
      { control: 'restart' },
      get('start-caches', `${CRONTABS_V2}/a`),
      { sleep: 1500 },
      get(
        'uncached',
        `${CRONTABS_V2}?labelSelector=layer%3Dweb&limit=2&resourceVersionMatch=Exact&resourceVersion=\${page-1:metadata.resourceVersion}`,
      ),
      get('uncached-2', `${CRONTABS_V2}?labelSelector=layer%3Dweb&limit=2&continue=\${uncached:metadata.continue|uri}`),
      del('delete-by-label-of-v1', `${CRONTABS_V2}?labelSelector=tier`),
      del('delete-by-label', `${CRONTABS_V2}?labelSelector=layer%3Dweb`),
      del('delete-by-field', `${CRONTABS_V2}?fieldSelector=spec.host%3Dy`),
      get('rest', CRONTABS_V2),
    ],
  },
  {
    name: 'conversion-selected-watches',
    about: 'converted objects enter and leave the selectors of watches',
    steps: [
      ...relabelling,
      create('a', 'web', 'x'),
      create('b', 'db', 'y'),
      { sleep: 1500 },
      get('list', CRONTABS_V2),
      watch('label', `${CRONTABS_V2}?watch=true&labelSelector=layer%3Dweb`),
      watch('field', `${CRONTABS_V2}?watch=true&fieldSelector=spec.host%3Dx&resourceVersion=0`),
      watch('label-of-v1', `${CRONTABS_V2}?watch=true&labelSelector=tier`),
      change('leave', 'a', { metadata: { labels: { tier: 'db' } }, spec: { hostPort: 'y:80' } }),
      change('enter', 'b', { metadata: { labels: { tier: 'web' } }, spec: { hostPort: 'x:80' } }),
      change('stay-outside', 'a', { spec: { cron: '1' } }),
      change('stay-inside', 'b', { spec: { cron: '1' } }),
      create('c', 'web', 'y'),
      del('delete-outside', `${CRONTABS_V1}/a`),
      del('delete-inside', `${CRONTABS_V1}/b`),
      collect('label', { count: 6 }),
      collect('field', { count: 5 }),
      collect('label-of-v1'),
      watch(
        'resumed',
        `${CRONTABS_V2}?watch=true&labelSelector=layer%3Dweb&resourceVersion=\${list:metadata.resourceVersion}`,
      ),
      collect('resumed', { count: 5 }),
      watch(
        'streamed',
        `${CRONTABS_V2}?watch=true&labelSelector=layer%3Dweb&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true`,
      ),
      collect('streamed', { count: 2 }),
    ],
  },
  {
    name: 'conversion-none-selectors',
    about: 'without a webhook, each version has its own selectable fields, which include defaults',
    steps: [
      definition('crontabs', '', {
        conversion: { strategy: 'None' },
        versions: [selectable({ ...V1, schema: schema(['host', 'cron']) }, 'cron'), selectable(V2, 'host')],
      }),
      { sleep: 3000 },
      post('create-a', CRONTABS_V1, body('crontabs', 'v1', 'a', { host: 'x', cron: '1' })),
      post('create-b', CRONTABS_V1, body('crontabs', 'v1', 'b', { host: 'y' })),
      { sleep: 1500 },
      get('v1', `${CRONTABS_V1}?fieldSelector=spec.cron%3D1`),
      get('v2', `${CRONTABS_V2}?fieldSelector=spec.host%3Dx`),
      watch('watch', `${CRONTABS_V2}?watch=true&fieldSelector=spec.host%3Dx`),
      change('leave', 'a', { spec: { host: 'z' } }),
      collect('watch', { count: 2 }),
      patch('add-defaults', `${CRDS}/crontabs.${GROUP}`, 'merge', {
        spec: {
          versions: [selectable(withDefault(V1, 'one'), 'cron'), selectable(withDefault(V2, 'two'), 'cron', 'host')],
        },
      }),
      { sleep: 3000 },
      get('start-caches', `${CRONTABS_V2}/a`),
      { sleep: 1500 },
      get('default-v1', `${CRONTABS_V1}?fieldSelector=spec.cron%3Done`),
      get('default-v2', `${CRONTABS_V2}?fieldSelector=spec.cron%3Done`),
    ],
  },
  {
    name: 'conversion-stored-versions',
    about: 'a definition that begins to store another version',
    steps: [
      definition('crontabs', 'convert'),
      { sleep: 3000 },
      post('old', at('crontabs', 'v1'), body('crontabs', 'v1', 'a', old)),
      patch('store-v2', `${CRDS}/crontabs.${GROUP}`, 'merge', { spec: { versions: versions('v2') } }),
      { sleep: 3000 },
      post('young', at('crontabs', 'v1'), body('crontabs', 'v1', 'b', old)),
      get('definition', `${CRDS}/crontabs.${GROUP}`),
      get('list-v1', at('crontabs', 'v1')),
      get('list-v2', at('crontabs', 'v2')),
      patch('drop-too-early', `${CRDS}/crontabs.${GROUP}`, 'merge', { spec: { versions: versions('v2').slice(1) } }),
      patch('touch', `${at('crontabs', 'v2')}/a`, 'merge', { metadata: { labels: { touched: 'yes' } } }),
      patch('stored-versions', `${CRDS}/crontabs.${GROUP}/status`, 'merge', { status: { storedVersions: ['v2'] } }),
      patch('drop', `${CRDS}/crontabs.${GROUP}`, 'merge', { spec: { versions: versions('v2').slice(1) } }),
      { sleep: 3000 },
      get('get-after', `${at('crontabs', 'v2')}/a`),
      { sleep: 2000 },
      get('list-after', at('crontabs', 'v2')),
      get('gone', at('crontabs', 'v1')),
    ],
  },
  {
    name: 'conversion-gone',
    about: 'an object in a former storage version, after its conversion or its version has been removed',
    steps: [
      definition('crontabs', 'convert'),
      { sleep: 3000 },
      post('old', CRONTABS_V1, body('crontabs', 'v1', 'a', old)),
      ...redefine('store-v2', { versions: versions('v2') }),
      post('young', CRONTABS_V2, body('crontabs', 'v2', 'b', young)),
      get('converted', `${CRONTABS_V2}/a`),
      ...redefine('fail', { conversion: by('convert-fails') }),
      get('not-converted', `${CRONTABS_V2}/a`),
      get('needs-no-conversion', `${CRONTABS_V2}/b`),
      STORED_V2,
      ...redefine('remove-v1', { versions: versions('v2').slice(1) }),
      get('removed', `${CRONTABS_V2}/a`),
      ...redefine('no-webhook', { conversion: { strategy: 'None', webhook: null } }),
      get('removed-without-webhook', `${CRONTABS_V2}/a`),
      get('other-object', `${CRONTABS_V2}/b`),
    ],
  },
  {
    name: 'conversion-removed-managers',
    about: 'managed fields of a version that is no longer served, and then removed',
    steps: [
      definition('crontabs', 'convert', { versions: versions('v2') }),
      { sleep: 3000 },
      ...['a', 'b', 'c'].map((name) => applyAs(`first-${name}`, 'me', 'v1', name, old)),
      ...redefine('unserve-v1', { versions: versions('v2', ['v2']) }),
      applyAs('unserved-conflict', 'other', 'v2', 'a', young),
      applyAs('unserved-apply', 'me', 'v2', 'a', young),
      STORED_V2,
      ...redefine('remove-v1', { versions: versions('v2').slice(1) }),
      applyAs('removed-apply', 'me', 'v2', 'b', young),
      applyAs('removed-other', 'other', 'v2', 'b', young),
      patch('removed-patch', `${CRONTABS_V2}/b`, 'merge', { spec: { port: '81' } }),
      ...redefine('no-webhook', { conversion: { strategy: 'None', webhook: null } }),
      applyAs('apply-without-webhook', 'me', 'v2', 'c', young),
      patch('repair', `${CRONTABS_V2}/c`, 'json', [
        { op: 'replace', path: '/metadata/managedFields/0/apiVersion', value: `${GROUP}/v2` },
      ]),
      applyAs('repaired-apply', 'me', 'v2', 'c', young),
    ],
  },
  {
    name: 'conversion-failures',
    about: 'webhooks that convert badly, by what is wrong with them',
    steps: [
      ...broken.map((path) => definition(pluralOf(path), path)),
      { sleep: 4000 },
      ...broken.flatMap((path) => {
        const plural = pluralOf(path)
        return [
          post(`stored-${path}`, at(plural, 'v1'), body(plural, 'v1', 'a', old)),
          post(path, at(plural, 'v2'), body(plural, 'v2', 'b', young)),
        ]
      }),
      cacheFails,
      ...broken.map((path) => get(`get-${path}`, `${at(pluralOf(path), 'v2')}/a`)),
    ],
  },
  {
    name: 'conversion-namespaced',
    about: 'a webhook whose service does not exist',
    steps: [
      ns('c-a'),
      post('definition', CRDS, {
        metadata: { name: `lost.${GROUP}` },
        spec: {
          group: GROUP,
          names: { plural: 'lost', kind: 'Lost' },
          scope: 'Cluster',
          conversion: {
            strategy: 'Webhook',
            webhook: {
              clientConfig: { service: { namespace: 'c-a', name: 'none', path: '/convert' } },
              conversionReviewVersions: ['v1'],
            },
          },
          versions: versions('v1'),
        },
      }),
      { sleep: 3000 },
      post('stored', `/apis/${GROUP}/v1/lost`, body('lost', 'v1', 'a', old)),
      post('converted', `/apis/${GROUP}/v2/lost`, body('lost', 'v2', 'b', young)),
      cacheFails,
      get('get', `/apis/${GROUP}/v2/lost/a`),
    ],
  },
  {
    name: 'conversion-repeated-apply',
    about:
      'a repeated apply passes through the version of every manager, and loses a field that the conversion forgets',
    steps: [
      definition('crontabs', 'convert-without-cron', { versions: versions('v2') }),
      { sleep: 3000 },
      applyAs('create', 'new', 'v2', 'a', { ...young, cron: 'x' }),
      applyAs('repeat-alone', 'new', 'v2', 'a', { ...young, cron: 'x' }),
      change('label-in-v1', 'a', { metadata: { labels: { a: 'b' } } }),
      applyAs('repeat', 'new', 'v2', 'a', { ...young, cron: 'x' }),
      applyAs('repeat-again', 'new', 'v2', 'a', { ...young, cron: 'x' }),
      applyAs('first-of-another-manager', 'other', 'v2', 'a', { cron: 'x' }),
    ],
  },
  {
    name: 'conversion-dry-run',
    about: 'dry runs on an object that has a manager in another version',
    steps: [
      definition('crontabs', 'convert'),
      { sleep: 3000 },
      applyAs('create', 'new', 'v2', 'a', young),
      change('finalizer', 'a', { metadata: { finalizers: ['example.com/a'] } }),
      ...['v1', 'v2'].flatMap((version) => {
        const path = `${at('crontabs', version)}/a?dryRun=All`
        // The conversion invents the missing port, which shows whether the result has passed through v1.
        const spec = version === 'v1' ? old : { host: 'other' }
        const resourceVersion = '${finalizer:metadata.resourceVersion}'
        return [
          post(`create-${version}`, `${at('crontabs', version)}?dryRun=All`, body('crontabs', version, 'b', spec)),
          patch(`patch-${version}`, path, 'merge', { spec }),
          patch(`apply-${version}`, `${path}&fieldManager=me`, 'apply', body('crontabs', version, 'a', { cron: 'x' })),
          patch(`conflict-${version}`, `${path}&fieldManager=me`, 'apply', body('crontabs', version, 'a', spec)),
          put(`update-${version}`, path, body('crontabs', version, 'a', spec, { resourceVersion })),
          del(`delete-${version}`, path),
        ]
      }),
      get('unchanged', `${CRONTABS_V2}/a`),
    ],
  },
] satisfies readonly Scenario[]
