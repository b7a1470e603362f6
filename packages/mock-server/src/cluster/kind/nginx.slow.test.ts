import { execInPod, KubeClient, podLogs } from '@freshread/client'
import { portForward } from '@freshread/client/node'
import { describe, expect, it, onTestFinished } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { plainPod, startCluster } from '../../../test/cluster.ts'
import { serve } from '../../hosts/http.ts'
import { NGINX } from './nginx.ts'

const ROOT = '/usr/share/nginx/html'
const NAMESPACE = '/api/v1/namespaces/default'
const PROXY = `${NAMESPACE}/pods/web/proxy`

interface Setup {
  container?: object
  spec?: object
  /** The files of a ConfigMap, which is mounted at `mountPath`. */
  files?: Record<string, string>
  mount?: { mountPath: string; subPath?: string }
  mode?: 'strict'
}

async function start({ container, spec, files, mount, mode }: Setup = {}) {
  const cluster = await startCluster({ images: { nginx: NGINX }, ...(mode && { mode }) })
  const { kube, api, settled } = cluster
  const served = await serve({ server: kube })
  onTestFinished(() => served.close())
  const pods = await new KubeClient({ baseURL: served.url, namespace: 'default' }).kind('v1', 'Pod')
  await api('configmaps').create({ metadata: { name: 'files' }, data: files })
  const volumeMounts = mount && [{ name: 'files', ...mount }]
  const containers = [{ name: 'nginx', image: 'nginx', volumeMounts, ...container }]
  const volumes = [{ name: 'files', configMap: { name: 'files' } }]
  await api('pods').create(plainPod('web', { containers, volumes, ...spec }, { labels: { app: 'web' } }))
  await settled()
  return {
    ...cluster,
    pods,
    request: (path = '/', init?: RequestInit) => kube.fetch(PROXY + path, { redirect: 'manual', ...init }),
    exec: (...command: string[]) => execInPod(pods, 'web', command),
    log: () => podLogs(pods, 'web', { container: 'nginx' }),
    async status(index = 0) {
      await settled()
      return (await api('pods').get('web')).status.containerStatuses[index]
    },
  }
}

describe('the default site', () => {
  it('serves the welcome page through the pod proxy', async () => {
    const response = await (await start()).request()
    expect(response.headers.get('content-type')).toBe('text/html')
    const page = await response.text()
    expect(page).toContain('<title>Welcome to nginx!</title>')
    expect(page).toContain('<h1>Welcome to nginx!</h1>')
  })

  it.each(['web:http', 'web:8080', 'http:web:http'])('is reachable through the Service proxy as %s', async (name) => {
    const { kube, api, settled } = await start({ container: { ports: [{ name: 'www', containerPort: 80 }] } })
    const ports = [{ name: 'http', port: 8080, targetPort: 'www' }]
    await api('services').create({ metadata: { name: 'web' }, spec: { selector: { app: 'web' }, ports } })
    await settled()
    expect(await (await kube.fetch(`${NAMESPACE}/services/${name}/proxy/`)).text()).toContain('Welcome to nginx!')
  })

  it('responds to GET and HEAD through port-forward', async () => {
    const forward = await portForward((await start()).pods, 'web', 80)
    onTestFinished(() => forward.close())
    const page = await (await fetch(forward.url)).text()
    expect(page).toContain('Welcome to nginx!')
    const head = await fetch(forward.url, { method: 'HEAD' })
    expect(head.headers.get('content-length')).toBe(String(page.length))
    expect((await fetch(`${forward.url}/none`)).statusText).toBe('Not Found')
  })

  // nginx 1.22.1 returned these statuses and types for the same files.
  it.each([
    ['GET', '/sub/', 200, 'text/html'],
    ['GET', '//index.html', 200, 'text/html'],
    ['GET', '/sub%2f..%2findex.html', 200, 'text/html'],
    ['GET', '/a%20%C3%A9.TXT', 200, 'text/plain'],
    ['GET', '/a.dat', 200, 'application/octet-stream'],
    ['GET', '/sub', 301, 'text/html'],
    ['POST', '/sub', 301, 'text/html'],
    ['GET', '/a%2f..%2f..%2fx', 400, 'text/html'],
    ['GET', '/%00', 400, 'text/html'],
    ['GET', '/empty/', 403, 'text/html'],
    ['GET', '/none', 404, 'text/html'],
    ['GET', '/none/', 404, 'text/html'],
    ['GET', '/index.html/', 404, 'text/html'],
    ['GET', '/index.html/x', 404, 'text/html'],
    ['POST', '/none', 404, 'text/html'],
    ['POST', '/', 405, 'text/html'],
    ['DELETE', '/none', 405, 'text/html'],
  ])('responds to %s %s with %i', async (method, path, status, type) => {
    const { exec, request } = await start()
    await exec('sh', '-c', `cd ${ROOT}; mkdir sub empty; touch sub/index.htm a.dat 'a é.TXT'`)
    const response = await request(path, { method })
    expect(response.status).toBe(status)
    expect(response.headers.get('content-type')).toBe(type)
  })

  it('redirects a directory URL to add a trailing slash, and keeps the proxy prefix', async () => {
    const { exec, request } = await start()
    await exec('mkdir', `${ROOT}/sub`)
    expect((await request('/sub?a=1')).headers.get('location')).toBe(`${PROXY}/sub/?a=1`)
  })

  it.each([{ mountPath: ROOT }, { mountPath: `${ROOT}/index.html`, subPath: 'index.html' }])(
    'serves an index.html that is mounted at $mountPath',
    async (mount) => {
      const { request } = await start({ files: { 'index.html': 'mine' }, mount })
      expect(await (await request()).text()).toBe('mine')
    },
  )

  it.each([
    ['nginx:1.14.2', 'nginx/1.14.2'],
    ['nginx:1.27-alpine3.20', 'nginx/1.27.0'],
    ['nginx:alpine3.20', 'nginx/1.29.1'],
  ])('reports the nginx version of the image %s as %s', async (image, server) => {
    const { request, exec } = await start({ container: { image } })
    expect((await request()).headers.get('server')).toBe(server)
    expect((await exec('nginx', '-v')).stderr).toBe(`nginx version: ${server}\n`)
  })

  it.each([{ httpGet: { path: '/', port: 80 } }, { tcpSocket: { port: 80 } }, { exec: { command: ['nginx', '-t'] } }])(
    'passes the probe %j',
    async (readinessProbe) => {
      const { step, status } = await start({ container: { readinessProbe }, mode: 'strict' })
      await step(10_000)
      expect((await status()).ready).toBe(true)
    },
  )

  it('fails a probe of a missing file', async () => {
    expectWarning('HTTP probe failed with statuscode: 404')
    const { step, status } = await start({ container: { readinessProbe: { httpGet: { path: '/healthz', port: 80 } } } })
    await step(10_000)
    expect((await status()).ready).toBe(false)
  })
})

describe('the log', () => {
  it("contains nginx's start-up messages", async () => {
    const log = await (await start()).log()
    expect(log).toContain('Configuration complete; ready for start up\n')
    expect(log).toMatch(/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d \[notice\] 1#1: start worker processes$/m)
  })

  it("has a line for each request, with the server's time and escaped headers", async () => {
    const { request, log, clock, step } = await start({ files: { 'index.html': 'mine' }, mount: { mountPath: ROOT } })
    await step(5000)
    const time = new Date(clock.now()).toISOString().slice(11, 19)
    await request('/?a=1', { headers: { 'user-agent': 'a"b' } })
    await request('/none', { method: 'HEAD' })
    const [found, error, missing] = (await log()).trimEnd().split('\n').slice(-3)
    expect(found).toMatch(new RegExp(String.raw`^127\.0\.0\.1 - - \[\d\d/\w{3}/\d{4}:${time} \+0000\] "GET`))
    expect(found).toContain('] "GET /?a=1 HTTP/1.1" 200 4 "-" "a\\x22b" "-"')
    expect(error).toContain(`[error] 1#1: open() "${ROOT}/none" failed`)
    expect(missing).toContain('"HEAD /none HTTP/1.1" 404 0 ')
  })
})

describe('the command', () => {
  it.each([
    { command: ['nginx', '-g', 'daemon off;'] },
    { command: ['/usr/sbin/nginx'], args: ['-g', 'daemon off;'] },
    { args: ['nginx', '-g', 'daemon off;'] },
    { command: ['/docker-entrypoint.sh', 'nginx', '-g', 'daemon off;'] },
    { command: ['sh', '-c', `echo Welcome > ${ROOT}/index.html && exec nginx -g 'daemon off;'`] },
    { command: ['sh', '-c', 'nginx; sleep 3600'] },
  ])('%j starts the server', async (container) => {
    const { request } = await start({ container, mode: 'strict' })
    expect(await (await request()).text()).toContain('Welcome')
  })

  it('runs instead of the nginx server if it is a custom script', async () => {
    const { request, log } = await start({ container: { command: ['sh', '-c', 'echo mine; sleep 3600'] } })
    expect(await log()).toBe('mine\n')
    expect((await request()).status).toBe(503)
  })

  it('ends the container if nginx goes to the background', async () => {
    const { status } = await start({ container: { command: ['nginx'] }, spec: { restartPolicy: 'Never' } })
    expect((await status()).state).toMatchObject({ terminated: { exitCode: 0 } })
  })

  it('exits with 0 as soon as the pod is deleted', async () => {
    const { api, status } = await start()
    await api('pods').patch('web', { metadata: { finalizers: ['example.com/keep'] } }, 'merge')
    await api('pods').delete('web')
    expect((await status()).state).toMatchObject({ terminated: { exitCode: 0 } })
  })

  it('keeps running after -s reload, and exits after -s quit', async () => {
    const { exec, status } = await start({ spec: { restartPolicy: 'Never' } })
    expect((await exec('nginx', '-s', 'reload')).exitCode).toBe(0)
    expect((await status()).ready).toBe(true)
    await exec('nginx', '-s', 'quit')
    expect((await status()).state).toMatchObject({ terminated: { exitCode: 0 } })
  })

  it('fails with "Address already in use" in a pod\'s second nginx container', async () => {
    const containers = ['nginx', 'second'].map((name) => ({ name, image: 'nginx' }))
    const { pods, step, status } = await start({ spec: { containers, restartPolicy: 'Never' } })
    await step(2500)
    expect((await status(1)).state).toMatchObject({ terminated: { exitCode: 1 } })
    expect(await podLogs(pods, 'web', { container: 'second' })).toContain('Address already in use')
  })
})

describe('a custom configuration', () => {
  const files = { 'nginx.conf': 'events {}', 'site.conf': 'server {}', 'site.conf.template': 'server {}' }

  it.each([
    ['/etc/nginx/nginx.conf', { mount: { mountPath: '/etc/nginx/nginx.conf', subPath: 'nginx.conf' } }],
    ['/etc/nginx/conf.d/site.conf', { mount: { mountPath: '/etc/nginx/conf.d/site.conf', subPath: 'site.conf' } }],
    ['/etc/nginx/templates/site.conf.template', { mount: { mountPath: '/etc/nginx/templates' } }],
    ['/my/nginx.conf', { mount: { mountPath: '/my' }, command: ['nginx', '-c', '/my/nginx.conf'] }],
  ])("in %s causes a warning, but the container's probes still pass", async (path, { mount, ...container }) => {
    expectWarning(`a custom configuration (${path}) is not supported`)
    const readinessProbe = { httpGet: { path: '/healthz', port: 80 } }
    const { step, status } = await start({ files, mount, container: { ...container, readinessProbe } })
    await step(10_000)
    expect((await status()).ready).toBe(true)
  })

  it('makes the container exit with 127 in strict mode', async () => {
    expectWarning('This fails in strict mode')
    const mount = { mountPath: '/etc/nginx/conf.d' }
    const { status } = await start({ files, mount, mode: 'strict', spec: { restartPolicy: 'Never' } })
    expect((await status()).state).toMatchObject({ terminated: { exitCode: 127 } })
  })
})

describe('dd', () => {
  it.each([
    ['/dev/zero', 1],
    ['/dev/random', 256],
  ])('copies from %s into a file that nginx serves', async (input, distinctBytes) => {
    const { exec, request } = await start()
    expect((await exec('dd', `if=${input}`, `of=${ROOT}/a.dat`, 'bs=64K', 'count=3')).exitCode).toBe(0)
    const bytes = new Uint8Array(await (await request('/a.dat')).arrayBuffer())
    expect(bytes).toHaveLength(3 * 65_536)
    expect(new Set(bytes.subarray(-65_536)).size).toBe(distinctBytes)
  })

  it.each([
    ['if=/etc/hosts count=1', 'reading /etc/hosts'],
    ['if=/dev/zero', 'copying without a count'],
    ['if=/dev/zero count=1 seek=1', 'operand seek=1'],
    ['if=/dev/zero count=1 bs=1MB', 'the size "1MB"'],
  ])('warns that it does not support %s', async (operands, feature) => {
    expectWarning(`${feature} is not supported by the simulated dd`)
    expect((await (await start()).exec('dd', ...operands.split(' '))).exitCode).toBe(127)
  })

  it('fails if the output would exceed the simulated volume size limit', async () => {
    const { stderr } = await (await start()).exec('dd', 'if=/dev/zero', 'of=/tmp/a', 'bs=1G', 'count=100')
    expect(stderr).toContain('exceed the simulated limit')
  })
})
