import { FakeClock } from '@freshread/core/testing'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createKubeServer, type KubeRequest, type KubeResponse } from '../../index.ts'

const kube = createKubeServer({
  clock: new FakeClock(),
  user: { username: 'somebody', groups: ['system:authenticated'] },
})
const NAMES = ['a', 'b', '.', '..', '%61', 'b%2Fc', 'none', '', 'status', 'A b', 'a/status', 'a/']
const COLLECTIONS = [
  '/api/v1/namespaces/default/configmaps',
  '/api/v1/namespaces/default',
  '/api/v1/namespaces',
  '/apis/example.com/v1/namespaces/default/things',
  '/apis/rbac.authorization.k8s.io/v1/clusterroles',
  '/api/v1/watch/namespaces/default/configmaps',
  '/api/v1/configmaps',
  '/api/v1/componentstatuses',
  '/version',
]
const QUERIES = ['resourceVersion=0', 'resourceVersion=1', 'resourceVersion=x', 'pretty=1', 'timeout=x', 'watch=1']
const LAST = [...NAMES, ...QUERIES.flatMap((query) => [`a?${query}`, `none?${query}`])]
const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'things.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'things', singular: 'thing', kind: 'Thing' },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
}

beforeAll(async () => {
  await kube.load([
    definition,
    ...['a', 'b'].flatMap((name) => [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } },
      { apiVersion: 'example.com/v1', kind: 'Thing', metadata: { name, namespace: 'default' } },
      { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name }, rules: [] },
    ]),
  ])
  // The first to ask for the latest may have to wait for it.
  for (const collection of COLLECTIONS) await get(collection, '', {})
})
afterAll(() => kube.close())

function get(path: string, query: string, headers: KubeRequest['headers']): Promise<KubeResponse> {
  return kube.handle({ method: 'GET', path, query, headers, signal: new AbortController().signal })
}

/** An answer, and what the journal has of it, but for what differs each time. */
async function told(path: string, query: string, headers: KubeRequest['headers']): Promise<object> {
  const { status, headers: given, body } = await get(path, query, headers)
  if (body !== undefined && !ArrayBuffer.isView(body)) body.cancel()
  const { 'audit-id': auditId, ...rest } = given
  const { id: _, ...entry } = kube.journal.entries().at(-1)!
  return { status, order: Object.keys(given), rest, hasId: auditId !== '', body: String(body), entry }
}

it.each([
  {},
  { accept: 'application/yaml' },
  { accept: 'application/vnd.kubernetes.protobuf' },
  { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' },
  { authorization: 'Bearer  two spaces' },
  { 'impersonate-user': 'somebody' },
  { 'user-agent': 'curl/8' },
])('gets with the same headers are answered as the first of them: %o', async (headers) => {
  for (const collection of COLLECTIONS) {
    // From the third on, the way is known.
    for (const name of ['a', 'b', 'a']) await get(`${collection}/${name}`, '', headers)
    for (const last of LAST) {
      const [path, query = ''] = `${collection}/${last}`.split('?') as [string, string?]
      expect(await told(path, query, headers), `${path}?${query}`).toEqual(await told(path, query, { ...headers }))
    }
  }
})

it('who shows a certificate does not go the way of who has shown none', async () => {
  const request = { method: 'GET', path: '/api/v1/namespaces/default/configmaps/a', query: '', headers: {} }
  const ask = async (clientCertificate?: 'invalid'): Promise<number> =>
    (await kube.handle({ ...request, clientCertificate, signal: new AbortController().signal })).status
  for (let i = 0; i < 3; i++) expect(await ask()).toBe(200)
  expect(await ask('invalid')).toBe(401)
})

it('a way is forgotten when it leads elsewhere', async () => {
  const headers = {}
  const thing = '/apis/example.com/v1/namespaces/default/things/a'
  const map = '/api/v1/namespaces/default/configmaps/a'
  const status = async (path: string): Promise<number> => (await get(path, '', headers)).status
  for (let i = 0; i < 3; i++) expect([await status(thing), await status(map)]).toEqual([200, 200])
  kube.control.failNext({ status: 503 })
  expect([await status(thing), await status(map)]).toEqual([503, 200])

  const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/things.example.com'
  await kube.handle({ method: 'DELETE', path, query: '', headers, signal: new AbortController().signal })
  await expect.poll(() => status(thing)).toBe(404)

  const schema = async (): Promise<unknown> => (await get(map, '', headers)).headers['x-kubernetes-pf-flowschema-uid']
  const before = await schema()
  await kube.load({
    apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
    kind: 'FlowSchema',
    metadata: { name: 'first' },
    spec: {
      matchingPrecedence: 2,
      priorityLevelConfiguration: { name: 'exempt' },
      rules: [
        {
          subjects: [{ kind: 'Group', group: { name: '*' } }],
          resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] }],
        },
      ],
    },
  })
  expect(await schema()).not.toBe(before)
})
