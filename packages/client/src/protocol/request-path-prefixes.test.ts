import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { BASE, startCluster } from '../../test/support/clusters/cluster.ts'
import { isPossibleResource } from './core-resources.ts'
import { parseRequest } from './request-path.ts'

const joined = (...parts: fc.Arbitrary<string>[]) => fc.tuple(...parts).map((each) => each.join(''))
const segments = (minLength: number) =>
  fc
    .array(fc.constantFrom('/k8s', '/prod', '/c-1', '/eu.west'), { minLength, maxLength: 4 })
    .map((each) => each.join(''))

const prefixes = fc.oneof(
  joined(
    fc.constantFrom('', '/api', '/api/v1', '/api/v1/proxy', '/api/v2/pods', '/api/v1/namespaces/a/clusters'),
    segments(0),
  ),
  // These resources exist, but the path continues after a subresource other than `proxy`.
  joined(fc.constantFrom('/api/v1/nodes', '/apis/example.com/v1/clusters'), segments(2)),
)
const paths = joined(
  fc.constantFrom('/api/v1', '/apis/apps/v1', '/apis/example.com/v1beta1'),
  fc.constantFrom('', '/watch'),
  fc.constantFrom('', '/namespaces/default', '/namespaces/api', '/namespaces/apis'),
  fc.constantFrom('/pods', '/services', '/events'),
  fc.constantFrom('', '/', '/a', '/v1', '/a/status', '/a/status/', '/a/proxy/api/v1/pods'),
  fc.constantFrom('', '?watch=1', '?limit=500&resourceVersion=0'),
)

it('parses a request behind a prefix that Kubernetes could not serve as it does without one', async () => {
  await fc.assert(
    fc.property(fc.constantFrom('GET', 'POST', 'PUT', 'PATCH', 'DELETE'), prefixes, paths, (method, prefix, path) => {
      const server = `https://h${prefix}`
      expect(parseRequest(method, server + path)).toEqual({ ...parseRequest(method, `https://h${path}`), server })
    }),
    { numRuns: 2000 },
  )
})

it('skips a prefix below a listed server', () => {
  const request = parseRequest('GET', 'https://h/api/v1/proxy/a/k8s/api/v1/pods', null, new Map([['https://h', 'hub']]))
  expect(request).toMatchObject({ server: 'hub/api/v1/proxy/a/k8s', verb: 'list', resource: 'pods' })
})

it.each([
  ['/apis/cluster.karmada.io/v1alpha1/clusters/*/proxy/api/v1/pods', 'clusters'],
  ['/api/v1/tenants/a/api/v1/users', 'tenants'],
])('uses the first API path of %s', (path, resource) => {
  expect(parseRequest('GET', `https://h${path}`)).toMatchObject({ server: 'https://h', resource })
})

it('knows every core resource in discovery', async () => {
  const cluster = await startCluster()
  onTestFinished(cluster.close)
  const { resources } = (await (await cluster.fetch(new Request(`${BASE}/api/v1`))).json()) as {
    resources: { name: string }[]
  }
  const names = resources.map(({ name }) => name).filter((name) => !name.includes('/'))
  expect(names).toHaveLength(17)
  expect(names.filter((name) => !isPossibleResource('', 'v1', name))).toEqual([])
})
