import type { RequestStep, Scenario } from '../../engine/scenario.ts'
import { RESPONDER } from '../../engine/responder.ts'
import { collect, del, get, ns, patch, post, put, TABLE, watch } from '../steps.ts'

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

/** The CronTab of the documentation, converted by a webhook. */
const definition = (plural: string, path: string, stored = 'v1'): RequestStep =>
  post(`definition-${plural}`, CRDS, {
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      names: { plural, kind: `${plural[0]!.toUpperCase()}${plural.slice(1)}` },
      scope: 'Namespaced',
      conversion: by(path),
      versions: versions(stored),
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
          get(`get-${path}`, `${at(plural, 'v2')}/a`),
        ]
      }),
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
      get('get', `/apis/${GROUP}/v2/lost/a`),
    ],
  },
] satisfies readonly Scenario[]
