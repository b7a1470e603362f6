import { afterEach, describe, expect, it, vi } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { isAllowedCluster } from './guard/allowed-clusters.ts'
import { urlMatcher } from './match.ts'

const on = (address: Parameters<typeof urlMatcher>[0], url: string): string | undefined =>
  urlMatcher(address)(new URL(url))

describe('request matching', () => {
  it('matches Kubernetes paths on any host if there is no baseUrl', () => {
    expect(on(undefined, 'https://any.cluster/api/v1/namespaces/default/pods?watch=1')).toBe(
      '/api/v1/namespaces/default/pods',
    )
    expect(on(undefined, 'https://any.cluster/apis/apps/v1/deployments')).toBe('/apis/apps/v1/deployments')
    expect(on(undefined, 'https://any.cluster/version')).toBe('/version')
    expect(on(undefined, 'https://shop.example/api/orders')).toBeUndefined()
    expect(on(undefined, 'https://shop.example/apiary')).toBeUndefined()
    expect(on(undefined, 'https://shop.example/api/v10/x')).toBeUndefined()
  })

  it('matches every path under a base URL, and strips the prefix', () => {
    const address = 'https://rancher.example/k8s/clusters/c1/'
    expect(on(address, 'https://rancher.example/k8s/clusters/c1/api/v1/pods')).toBe('/api/v1/pods')
    expect(on(address, 'https://rancher.example/k8s/clusters/c1')).toBe('/')
    expect(on(address, 'https://rancher.example/k8s/clusters/c10/api/v1/pods')).toBeUndefined()
    expect(on('https://a.example', 'https://b.example/api/v1/pods')).toBeUndefined()
    expect(on('https://a.example', 'https://a.example/metrics')).toBe('/metrics')
  })

  it('matches with a pattern or a function', () => {
    expect(on(/\.cluster\//, 'https://x.cluster/api')).toBe('/api')
    expect(on((url) => url.port === '6443', 'https://x.cluster:6443/api')).toBe('/api')
    expect(on((url) => url.port === '6443', 'https://x.cluster/api')).toBeUndefined()
  })

  it('keeps the percent-encoding of a path', () => {
    expect(on('https://a.example/p', 'https://a.example/p/api/v1/%2e%2e%2fx')).toBe('/api/v1/%2e%2e%2fx')
  })

  it('rejects any other kind of baseUrl', () => {
    expect(() => urlMatcher('not a url')).toThrow(TypeError)
    expect(() => urlMatcher(7 as never)).toThrow('baseUrl')
  })
})

describe.each([
  ['a pattern', /^https:\/\/ui\.example\//],
  ['a function', (url: URL) => url.host === 'ui.example'],
])('baseUrl as %s', (_, address) => {
  const PATHS = [
    '/api',
    '/api/v1',
    '/apis',
    '/apis/apps',
    '/version',
    '/metrics',
    '/readyz/etcd',
    '/openapi/v3/apis/apps/v1',
    '/.well-known/openid-configuration',
    '/_freshread/state',
    '/api/v1/widgets',
    '/api/v1/namespaces/api',
    '/api/v1/namespaces/default/configmaps/version',
    '/api/v1/namespaces/default/services/web/proxy/api/v1/pods',
    '/apis/apps/v1/namespaces/apis/deployments/metrics',
    '/apis/example.com/alpha/things/version',
  ]
  it.each([
    '',
    '/api/k8s',
    '/wss/k8s',
    '/k8s/clusters/c1',
    '/api/v1/clusters/c1/proxy',
    '/apis/proxy',
    '/clusters/api',
  ])('finds the Kubernetes path after the prefix "%s"', (prefix) =>
    expect(PATHS.map((path) => on(address, `https://ui.example${prefix}${path}`))).toEqual(PATHS),
  )

  it.each([
    '/api/v1/deployments/api',
    '/api/v1/namespace/default/pods/metrics',
    '/api/v2/namespaces/api',
    '/apis/apps/namespaces/default/deployments/api',
    '/api/v1/api/v1/pods',
    '//api/v1/pods',
  ])('does not shorten the mistyped Kubernetes path %s, with or without a prefix', (path) => {
    expect(on(address, `https://ui.example${path}`)).toBe(path)
    if (!path.startsWith('//')) expect(on(address, `https://ui.example/api/k8s${path}`)).toMatch(path)
  })

  it('matches a non-Kubernetes path unchanged, so that the request does not reach the network', () => {
    expect(on(address, 'https://ui.example/api/k8s/unknown')).toBe('/api/k8s/unknown')
  })
})

describe('baseUrl as a string', () => {
  afterEach(() => void vi.unstubAllGlobals().unstubAllEnvs())

  it.each(['/api/k8s', '../api/k8s/', '//ui.example/api/k8s'])("resolves %s against the page's URL", (address) => {
    vi.stubGlobal('location', new URL('https://ui.example/pods/'))
    expect(on(address, 'https://ui.example/api/k8s/api/v1/pods')).toBe('/api/v1/pods')
    expect(on(address, 'https://other.example/api/k8s/api/v1/pods')).toBeUndefined()
  })

  it.each(['https://ui.example/api/k8s/*', 'https://ui.example/api/:cluster'])(
    "warns of msw's syntax in %s",
    (address) => {
      expectWarning('RegExp')
      expect(on(address, 'https://ui.example/api/k8s/api/v1/pods')).toBeUndefined()
    },
  )

  it.each(['api/k8s', new URL('https://ui.example')])(
    'rejects %s, and shows valid examples in the error',
    (address) => {
      expect(() => urlMatcher(address as string)).toThrow("a string such as 'https://cluster.example' or '/api/k8s'")
    },
  )

  it('rejects a relative path if there is no page URL to resolve it against', () => {
    expect(() => urlMatcher('/api/k8s')).toThrow('baseUrl /api/k8s is relative')
  })

  it.each([
    ['ws://ui.example:8080/k8s', 'http://ui.example:8080'],
    ['WSS://ui.example/k8s', 'https://ui.example'],
  ])('%s matches the HTTP URL of a WebSocket handshake', (address, origin) => {
    expect(on(address, `${origin}/k8s/api/v1/pods`)).toBe('/api/v1/pods')
  })

  it('does not make a ws:// entry of FRESHREAD_ALLOW_CLUSTERS allow HTTP requests', () => {
    vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', 'ws://ui.example')
    expect(isAllowedCluster(new URL('http://ui.example/api/v1/pods'))).toBe(false)
  })
})
