import { expect, it } from 'vitest'
import { rewriteLocation } from './proxy-location.ts'

const PODS = '/api/v1/namespaces/default/pods'
const PROXY = `${PODS}/a:8099/proxy`

// The results are those of kube-apiserver 1.37.2.
it.each([
  ['b', 'b'],
  ['../../../../billing/secrets', '../../../../billing/secrets'],
  ['?a=1', '?a=1'],
  ['/new?a=1#b', `${PROXY}/new?a=1#b`],
  ['/new/', `${PROXY}/new/`],
  ['/', `${PROXY}/`],
  ['/a/../../../../secrets', '/api/v1/namespaces/default/secrets'],
  ['/a//b/./c', `${PROXY}/a/b/c`],
  ['/a%2Fb', `${PROXY}/a/b`],
  ['/a%20b', `${PROXY}/a%20b`],
  ['/%2e%2e/b', `${PODS}/a:8099/b`],
  [`${PROXY}/x`, `${PROXY}/x`],
  [`${PROXY}/../../b`, `${PROXY}/../../b`],
  ['http://server.test/new?a=1', `http://server.test${PROXY}/new?a=1`],
  ['//server.test/new', `//server.test${PROXY}/new`],
  ['http://server.test', 'http://server.test'],
  ['http://10.0.0.1:8099/new', `${PROXY}/new`],
  ['https://other.test/a', 'https://other.test/a'],
])("a pod's Location %s becomes %s", (location, expected) => {
  expect(rewriteLocation(location, { prefix: PROXY, podHost: '10.0.0.1:8099', serverHost: 'server.test' })).toBe(
    expected,
  )
})
