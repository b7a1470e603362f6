import type { Scenario } from '../../engine/scenario.ts'
import { del, get, patch, post, TABLE } from '../../engine/steps.ts'

const PODS = '/api/v1/namespaces/default/pods?dryRun=All'

/** A Pod with unknown and duplicate fields, in non-alphabetical order. */
const UNKNOWN =
  '{"apiVersion":"v1","zz":1,"kind":"Pod","metadata":{"name":"a","zz":1,"aa":2,"labels":{"a":"b","a":"c"}},' +
  '"spec":{"yy":1,"bb":2,"containers":[{"name":"c","image":"i","xx":1,"name":"d"}],"aa":3},"aa":1}'

const strict = (id: string, type: string): Scenario['steps'][number] => ({
  id,
  method: 'POST',
  path: `${PODS}&fieldValidation=Strict`,
  headers: { 'content-type': type },
  rawBody: UNKNOWN,
})

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
const OLDS = '/apis/rare.example.com/v1/namespaces/default/olds'
const AS_LIST = 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io'

/** A deprecated kind that can be scaled. */
const OLD = {
  metadata: { name: 'olds.rare.example.com' },
  spec: {
    group: 'rare.example.com',
    scope: 'Namespaced',
    names: { plural: 'olds', kind: 'Old' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        deprecated: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        subresources: { scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' } },
      },
    ],
  },
}

const requests = (memory: string): object => ({
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'c', image: 'i', resources: { requests: { memory } } }] },
})

export default [
  {
    name: 'strange-requests',
    steps: [
      strict('unknown-json', 'application/json'),
      strict('unknown-yaml', 'application/yaml'),
      get('percent', '/api/v1/namespaces/default/configmaps/a%25b'),
      get('cluster-scoped-selector', '/api/v1/nodes?fieldSelector=metadata.namespace%3Da'),
      post('binding-of-nothing', '/api/v1/namespaces/default/bindings', { target: { kind: 'Node', name: 'n' } }),
      post('addresses', '/api/v1/namespaces/default/services?dryRun=All', {
        metadata: { name: 'w' },
        spec: { ports: [{ port: 1 }], externalIPs: ['::ffff:1.2.3.4', 'FD00::1'] },
      }),
      ...['1.5Ki', '0.1', '1E3', '1e-10', '1.Mi'].map((memory) => post(`memory-${memory}`, PODS, requests(memory))),
      post('service-of-group', '/apis/apiregistration.k8s.io/v1/apiservices', {
        metadata: { name: 'v1.away.example.com' },
        spec: {
          group: 'away.example.com',
          version: 'v1',
          groupPriorityMinimum: 100,
          versionPriority: 10,
          insecureSkipTLSVerify: true,
          service: { namespace: 'default', name: 'away' },
        },
      }),
    ],
  },
  {
    name: 'rare-requests',
    about: 'Options, formats and methods that few requests have',
    steps: [
      post('pod', '/api/v1/namespaces/default/pods', {
        metadata: { name: 'rare' },
        spec: { containers: [{ name: 'c', image: 'i' }] },
      }),
      ...['tailLines=a', 'limitBytes=1.5', 'sinceTime=a', 'stream=Stdout', 'stream=All&tailLines=-1'].map((query) =>
        get(`log-${query}`, `/api/v1/namespaces/default/pods/rare/log?${query}`),
      ),
      ...['exec', 'attach', 'portforward', 'proxy'].map((name) =>
        post(`${name}-dry-run`, `/api/v1/namespaces/default/pods/rare/${name}?dryRun=All`, {}),
      ),
      del('all-of-no-namespace', '/api/v1/namespaces//configmaps'),
      {
        id: 'unknown-and-twice',
        method: 'POST',
        path: '/api/v1/namespaces/default/configmaps?fieldValidation=Strict',
        headers: { 'content-type': 'application/json' },
        rawBody: '{"metadata":{"name":"q","a":{"b":1,"b":2},"a":1},"b":1,"b":2,"data":{"a":"b","a":"c"},"data":{}}',
      },
      post('deployment', DEPLOYMENTS, {
        metadata: { name: 'rare' },
        spec: {
          selector: { matchLabels: { a: 'b' } },
          template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } },
        },
      }),
      get('scale-table', `${DEPLOYMENTS}/rare/scale`, { headers: TABLE }),
      get('scale-as-list', `${DEPLOYMENTS}/rare/scale`, { headers: { accept: AS_LIST } }),
      post('definition', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', OLD),
      { sleep: 2500 },
      post('old', OLDS, { apiVersion: 'rare.example.com/v1', kind: 'Old', metadata: { name: 'a' } }),
      get('old-scale-table', `${OLDS}/a/scale`, { headers: TABLE }),
      get('old-as-list', `${OLDS}/a`, { headers: { accept: AS_LIST } }),
      get('old-unknown-subresource', `${OLDS}/a/foo`),
      patch('old-strategic', `${OLDS}/a`, 'strategic', {}),
      del('old-deleted-as-table', `${OLDS}/a`, undefined, { headers: TABLE }),
    ],
  },
] satisfies Scenario[]
