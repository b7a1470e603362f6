import { MemoryKV } from '@freshread/core'
import { parseYAML } from '@freshread/core/apiserver'
import { describe, expect, it, onTestFinished } from 'vitest'
import { expectWarning } from '../../../test/setup/warnings.ts'
import { explore } from '../src/explore/explore.ts'
import { createKubeServer } from '../src/index.ts'
import { overTls, served, whoAmI } from './tls-requests.ts'
import { pod as basePod } from '../../../test/support/objects.ts'

function kind(options = {}) {
  const server = createKubeServer({ preset: 'kind', ...options })
  onTestFinished(() => server.close())
  const get = async (path) => (await server.fetch(path)).json()
  return { server, get }
}

const pod = (name, spec = {}) => basePod(name, { containers: [{ name: 'main', image: 'nginx' }], ...spec })

const PODS = '/api/v1/namespaces/default/pods'
const REVIEW = '/apis/authentication.k8s.io/v1/selfsubjectreviews'
const COREDNS = '/apis/apps/v1/namespaces/kube-system/deployments/coredns'
const KUBE_DNS = '/api/v1/namespaces/kube-system/services/kube-dns'

describe("preset: 'kind'", () => {
  it('has a ready control-plane node and CoreDNS at the first request, and again after a reset', async () => {
    const { server, get } = kind()
    for (const prepare of [() => {}, () => server.reset()]) {
      await prepare()
      const { items: nodes } = await get('/api/v1/nodes')
      expect(nodes.map(({ metadata }) => metadata.name)).toEqual(['kind-control-plane'])
      expect(nodes[0].metadata.labels).toHaveProperty(['node-role.kubernetes.io/control-plane'], '')
      expect((await get(COREDNS)).status.readyReplicas).toBe(2)
      expect((await get(KUBE_DNS)).spec.clusterIP).toBe('10.96.0.10')
      const endpoints = await get('/api/v1/namespaces/kube-system/endpoints/kube-dns')
      expect(endpoints.subsets[0].addresses).toHaveLength(2)
    }
  })

  it('creates the root CA that CoreDNS mounts at once, so that a slow machine reports no stuck pod', async () => {
    const { get } = kind()
    const versionOf = async (path) => Number((await get(path)).metadata.resourceVersion)
    const rootCA = await versionOf('/api/v1/namespaces/kube-system/configmaps/kube-root-ca.crt')
    expect(rootCA).toBeLessThan(await versionOf(KUBE_DNS))
  })

  it('has a log for CoreDNS', async () => {
    const { server, get } = kind()
    const path = '/api/v1/namespaces/kube-system/pods'
    const { items } = await get(`${path}?labelSelector=k8s-app=kube-dns`)
    expect(await (await server.fetch(`${path}/${items[0].metadata.name}/log`)).text()).toContain('CoreDNS-1.')
  })

  it('starts on a storage that already has its objects', async () => {
    const storage = new MemoryKV()
    const first = kind({ storage })
    const { metadata } = await first.get(KUBE_DNS)
    await first.server.close()
    expect((await kind({ storage }).get(KUBE_DNS)).metadata.uid).toBe(metadata.uid)
  })

  it('binds a claim of the default class once a pod uses it', async () => {
    const { server, get } = kind()
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
    await server.load({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec })
    await server.cluster.settled()
    const path = '/api/v1/namespaces/default/persistentvolumeclaims/data'
    expect((await get(path)).status.phase).toBe('Pending')
    await server.load(pod('user', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }))
    await server.cluster.settled()
    expect((await get(path)).status.phase).toBe('Bound')
    expect((await get('/api/v1/namespaces/default/pods/user')).status.phase).toBe('Running')
  })

  it.each([
    'nginx',
    'nginx:1.27-alpine',
    'docker.io/library/nginx:latest',
    'public.ecr.aws/nginx/nginx:stable',
    'public.ecr.aws/docker/library/nginx',
    'mirror.gcr.io/library/nginx:1.27',
    'registry.k8s.io/e2e-test-images/nginx:1.14-4',
  ])('serves a page from %s', async (image) => {
    const { server } = kind()
    await server.load(pod('web', { containers: [{ name: 'main', image }] }))
    await server.cluster.settled()
    const response = await server.fetch('/api/v1/namespaces/default/pods/web/proxy/')
    expect(await response.text()).toContain('Welcome to nginx!')
  })

  it("prefers the user's own nginx", async () => {
    const { server } = kind({ cluster: { images: { nginx: ({ serve }) => serve(80, () => new Response('mine')) } } })
    await server.load(pod('web'))
    await server.cluster.settled()
    expect(await (await server.fetch('/api/v1/namespaces/default/pods/web/proxy/')).text()).toBe('mine')
  })

  describe('an nginx image that is registered without a main process', () => {
    const extension = {
      commands: { curl: ({ stdout, env }) => stdout.write(env.GREETING) },
      files: { '/usr/share/nginx/html/extra.txt': 'extra' },
      env: { GREETING: 'hello' },
    }
    const args = ['sh', '-c', 'curl > /usr/share/nginx/html/curl.txt; nginx -g "daemon off;"']
    const pageOf = async (server, path) => (await server.fetch(`${PODS}/web/proxy/${path}`)).text()

    it.each([
      ['nginx', 'nginx:1.27'],
      ['docker.io/library/nginx:1.27', 'nginx:1.27'],
      ['public.ecr.aws/nginx/nginx', 'public.ecr.aws/nginx/nginx:stable'],
    ])('extends the simulated nginx if it is registered as %s', async (name, image) => {
      const { server } = kind({ cluster: { images: { [name]: extension } } })
      await server.load(pod('web', { containers: [{ name: 'main', image, args }] }))
      await server.cluster.settled()
      expect(await pageOf(server, '')).toContain('Welcome to nginx!')
      expect(await pageOf(server, 'extra.txt')).toBe('extra')
      expect(await pageOf(server, 'curl.txt')).toBe('hello')
    })

    it('extends the simulated nginx through registerImage(), even after a reset', async () => {
      const { server } = kind()
      await server.cluster.registerImage('nginx', extension)
      for (const prepare of [() => {}, () => server.reset()]) {
        await prepare()
        await server.load(pod('web'))
        await server.cluster.settled()
        expect(await pageOf(server, 'extra.txt')).toBe('extra')
      }
    })

    it('serves no HTTP if the preset is not set', async () => {
      const { server } = kind({ preset: undefined, cluster: { images: { nginx: extension } } })
      await server.load(pod('web'))
      await server.cluster.settled()
      expect((await server.fetch(`${PODS}/web/proxy/`)).status).toBe(503)
    })
  })

  it('does not simulate nginx for bitnami/nginx, and warns about the image', async () => {
    expectWarning('image "bitnami/nginx" is not the official "nginx" that the preset simulates')
    const { server } = kind()
    await server.load(pod('web', { containers: [{ name: 'main', image: 'bitnami/nginx' }] }))
    await server.cluster.settled()
    expect((await server.fetch(`${PODS}/web/proxy/`)).status).toBe(503)
  })

  it.each([
    ['a custom configuration', ['-c', '/my.conf']],
    ['option -T', ['-T']],
  ])('warns and suggests registering a custom image function if nginx runs with %s', async (feature, options) => {
    expectWarning(
      new RegExp(String.raw`${feature}.*register "nginx": \(\{ serve \}\) => serve\(80.*replaces the stand-in`),
    )
    const { server } = kind()
    await server.load(pod('web', { containers: [{ name: 'main', image: 'nginx', args: ['nginx', ...options] }] }))
    await server.cluster.settled()
    expect((await server.fetch('/api/v1/namespaces/default/pods/web/proxy/')).ok).toBe(false)
  })

  it('names worker nodes kind-worker and kind-worker2, and schedules no workloads on the control plane', async () => {
    const { server, get } = kind({ cluster: { nodes: 3 } })
    const { items } = await get('/api/v1/nodes')
    expect(items.map(({ metadata }) => metadata.name)).toEqual(['kind-control-plane', 'kind-worker', 'kind-worker2'])
    await server.load(['a', 'b', 'c'].map((name) => pod(name)))
    await server.cluster.settled()
    const { items: pods } = await get('/api/v1/namespaces/default/pods')
    expect(new Set(pods.map(({ spec }) => spec.nodeName))).toEqual(new Set(['kind-worker', 'kind-worker2']))
  })

  it.each([{ mode: 'strict' }, { mode: 'chart' }, { delays: 'realistic' }])('runs CoreDNS with %j', async (cluster) => {
    expect((await kind({ cluster }).get(COREDNS)).status.readyReplicas).toBe(2)
  })

  it.each(['172.30.0.', '10.96.0.'])('gives kube-dns an address in the Service range %s0/29', async (prefix) => {
    const { get } = kind({ serviceClusterIPRange: `${prefix}0/29` })
    expect((await get(KUBE_DNS)).spec.clusterIP.slice(0, -1)).toBe(prefix)
  })

  it('still enforces RBAC and authorizes the admin with cluster: false', async () => {
    const { server, get } = kind({ cluster: false })
    expect((await get('/api/v1/nodes')).items).toEqual([])
    expect((await server.fetch('/api/v1/nodes', { headers: { 'impersonate-user': 'jane' } })).status).toBe(403)
  })

  it('treats a request in the same process as kubernetes-admin, unless its token is wrong', async () => {
    const { server } = kind()
    const init = { method: 'POST', body: '{}', headers: { 'content-type': 'application/json' } }
    const { status } = await (await server.fetch(REVIEW, init)).json()
    expect(status.userInfo.username).toBe('kubernetes-admin')
    expect((await server.fetch('/api/v1/pods', { headers: { authorization: 'Bearer wrong' } })).status).toBe(401)
  })

  it('rejects requests without credentials if anonymousAuth is false', async () => {
    expect((await kind({ anonymousAuth: false }).server.fetch('/api/v1/pods')).status).toBe(401)
  })

  it("rejects an unknown preset, and names 'kind' as the valid value", () => {
    expect(() => createKubeServer({ preset: 'k3d' } as never)).toThrow(`option preset must be 'kind', got "k3d"`)
  })

  it('is refused by explore(), which has no cluster', async () => {
    const exploring = explore({ server: { preset: 'kind' }, run: async () => {} } as never)
    await expect(exploring).rejects.toThrow('the simulated cluster and its garbage collector are not supported')
  })

  it('does not add its Deployments or node names to a cluster that has no preset', async () => {
    const { get } = kind({ preset: undefined, cluster: true })
    expect((await get('/apis/apps/v1/deployments')).items).toEqual([])
    expect((await get('/api/v1/nodes')).items[0].metadata.name).toBe('node-1')
  })
})

describe("serve({ preset: 'kind' })", () => {
  it.each([
    ['a new server', () => ({ preset: 'kind' })],
    ['an existing server', () => ({ server: kind().server })],
  ])("writes kind's kubeconfig for %s", async (_, options) => {
    const port = await served(options())
    const config = parseYAML(port.kubeconfig).value
    expect(config['current-context']).toBe('kind-kind')
    expect(config.contexts[0].context).toEqual({ cluster: 'kind-kind', user: 'kind-kind' })
    const { 'client-certificate-data': cert, 'client-key-data': key } = config.users[0].user
    const credentials = { cert: atob(cert), key: atob(key) }
    expect(await whoAmI(port, credentials)).toMatchObject({
      username: 'kubernetes-admin',
      groups: ['kubeadm:cluster-admins', 'system:authenticated'],
    })
    expect((await overTls(port, '/api/v1/secrets', credentials)).status).toBe(200)
  })

  it('returns 401 for a wrong token and 403 without credentials', async () => {
    const port = await served({ preset: 'kind' })
    expect((await overTls(port, '/api/v1/pods', { headers: { authorization: 'Bearer wrong' } })).status).toBe(401)
    expect((await overTls(port, '/api/v1/pods')).status).toBe(403)
    expect((await port.server.fetch('/api/v1/pods')).status).toBe(200)
  })

  it.each([
    ['a new server', () => ({ preset: 'kind' })],
    ['an existing server', () => ({ server: kind().server })],
  ])('needs no credentials for %s without TLS, where kubectl sends none', async (_, options) => {
    const { url } = await served({ ...options(), tls: false })
    expect((await fetch(`${url}/api/v1/pods`)).status).toBe(200)
    expect((await fetch(`${url}/api/v1/pods`, { headers: { authorization: 'Bearer wrong' } })).status).toBe(401)
  })
})

describe('clientCertificate without the preset', () => {
  it('warns under RBAC that a request without credentials is authenticated as the admin', async () => {
    expectWarning(/a request without credentials is the admin's/)
    const port = await served({ tls: true, clientCertificate: true, authorize: 'rbac' })
    expect((await overTls(port, '/api/v1/pods', {})).status).toBe(200)
  })

  it('returns 401 for an invalid token, without a warning, if the tokens option is set', async () => {
    const port = await served({ tls: true, clientCertificate: true, authorize: 'rbac', tokens: {} })
    expect((await overTls(port, '/api/v1/pods', { headers: { authorization: 'Bearer wrong' } })).status).toBe(401)
  })
})
