import { connect, type ClientHttp2Session } from 'node:http2'
import { get, request as httpsRequest } from 'node:https'
import { connect as connectTcp } from 'node:net'
import { text } from 'node:stream/consumers'
import { KubeConfig, CoreV1Api } from '@kubernetes/client-node'
import { afterEach, describe, expect, it } from 'vitest'
import { WebSocket } from 'ws'
import { makeCertificate } from './certificate.ts'
import { serve, type ServedKubeServer, type ServeOptions } from '../http.ts'

let served: ServedKubeServer | undefined
afterEach(async () => {
  await served?.close()
  served = undefined
})

async function start(options: ServeOptions = {}): Promise<ServedKubeServer> {
  served = await serve({ tls: true, ...options })
  return served
}

const MAPS = '/api/v1/namespaces/default/configmaps'

interface Answer {
  readonly status: number
  readonly text: string
}

/** One request over HTTP/2. */
function ask(session: ClientHttp2Session, path: string, method = 'GET', body?: string): Promise<Answer> {
  const stream = session.request({ ':path': path, ':method': method }, { endStream: body === undefined })
  if (body !== undefined) stream.end(body)
  return new Promise((resolve, reject) => {
    let [status, text] = [0, '']
    stream.on('response', (headers) => (status = headers[':status'] ?? 0))
    stream.on('data', (chunk) => (text += String(chunk)))
    stream.on('error', reject)
    stream.on('end', () => resolve({ status, text }))
  })
}

/** Creates a self-signed CA and client certificate for the user jane, in the groups developers and testers. */
async function janesCertificate(): Promise<{ readonly cert: string; readonly key: string }> {
  await import('reflect-metadata')
  const x509 = await import('@peculiar/x509')
  const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
  const keys = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: 'CN=jane, O=developers, O=testers',
    keys,
    signingAlgorithm: algorithm,
    extensions: [
      new x509.BasicConstraintsExtension(true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.clientAuth]),
    ],
  })
  const key = x509.PemConverter.encode(await crypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY')
  return { cert: certificate.toString('pem'), key }
}

describe('a server with TLS', () => {
  it('accepts 1,500 headers over HTTP/1.1 and HTTP/2', async () => {
    const { url, ca } = await start()
    const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews'
    const groups = Array.from({ length: 1_500 }, (_, i) => `g${i}`)
    const headers = { 'impersonate-user': 'jane', 'impersonate-group': groups, 'content-type': 'application/json' }
    const session = connect(url, { ca })
    const over2 = await text(session.request({ ...headers, ':path': path, ':method': 'POST' }).end('{}'))
    session.close()
    const over1 = await new Promise<string>((resolve, reject) => {
      const request = httpsRequest(`${url}${path}`, { ca, headers, method: 'POST' }, (response) => {
        text(response).then(resolve, reject)
      })
      request.on('error', reject).end('{}')
    })
    for (const answer of [over2, over1]) {
      const { status } = JSON.parse(answer) as { readonly status: { readonly userInfo: unknown } }
      expect(status.userInfo).toMatchObject({ username: 'jane', groups: [...groups, 'system:authenticated'] })
    }
  })

  it('authenticates client certificates over HTTP/1.1 and HTTP/2', async () => {
    const jane = await janesCertificate()
    const { url, ca } = await start({ clientCA: jane.cert })
    const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews'
    const who = async (credentials: object): Promise<unknown> => {
      const session = connect(url, { ca, ...credentials })
      const { text } = await ask(session, path, 'POST', '{}')
      session.close()
      const answer = JSON.parse(text) as { readonly message?: string; readonly status: { readonly userInfo: unknown } }
      return answer.message ?? answer.status.userInfo
    }
    const groups = ['developers', 'testers', 'system:authenticated']
    expect(await who(jane)).toMatchObject({ username: 'jane', groups })
    expect(await who({})).toBe('Unauthorized')
    expect(await who(await janesCertificate())).toBe('Unauthorized')
    const first = await new Promise<string>((resolve, reject) => {
      const options = { ca, ...jane, method: 'POST', headers: { 'content-type': 'application/json' } }
      const request = httpsRequest(url + path, options, (response) => {
        let text = ''
        response.on('data', (chunk) => (text += String(chunk))).on('end', () => resolve(text))
      })
      request.on('error', reject).end('{}')
    })
    expect(first).toContain('"username":"jane"')
  })

  it.each([true, false])('is reachable through its kubeconfig (tls: %s)', async (tls) => {
    const { kubeconfig } = await start({ tls })
    const config = new KubeConfig()
    config.loadFromString(kubeconfig)
    const core = config.makeApiClient(CoreV1Api)
    await core.createNamespace({ body: { metadata: { name: 'shop' } } })
    expect((await core.readNamespace({ name: 'shop' })).status?.phase).toBe('Active')
  })

  it('speaks HTTP/2: writes, reads, lists, and a watch that the server ends', async () => {
    const { url, ca, server } = await start()
    const session = connect(url, { ca })
    session.on('error', () => undefined)
    const watching = ask(session, `${MAPS}?watch=true&resourceVersion=1`)
    expect((await ask(session, MAPS, 'POST', '{"metadata":{"name":"a"}}')).status).toBe(201)
    expect((await ask(session, `${MAPS}/a`)).text).toContain('"name":"a"')
    expect((await ask(session, '/nowhere')).status).toBe(404)
    await expect.poll(async () => (await server.control.state()).watches).toBe(1)
    server.control.dropWatches({ clean: true })
    expect((await watching).text).toContain('"type":"ADDED"')
    expect((await server.control.state()).watches).toBe(0)
    session.destroy()
  })

  it('rejects an unknown host name, as it does without TLS', async () => {
    const { url, ca } = await start()
    const session = connect(url, { ca })
    const stream = session.request({ ':path': '/api', ':authority': 'evil.example' })
    const headers = await new Promise<{ ':status'?: number }>((resolve) => stream.once('response', resolve))
    expect(headers[':status']).toBe(403)
    session.destroy()
  })

  it('watches over WebSockets', async () => {
    const { url, ca, server } = await start()
    const client = new WebSocket(`${url.replace('https', 'wss')}${MAPS}?watch=true&resourceVersion=1`, {
      ca,
      origin: url,
    })
    const first = new Promise<string>((resolve) => client.once('message', (data) => resolve(String(data as Buffer))))
    await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } })
    expect(await first).toContain('"type":"ADDED"')
    client.terminate()
  })

  it('accepts a custom certificate for a custom host name', async () => {
    const certificate = await makeCertificate(['kube.example'])
    const { port, ca, kubeconfig } = await start({ tls: certificate, hostNames: ['kube.example'] })
    expect(kubeconfig).toContain('certificate-authority-data')
    const status = await new Promise((resolve, reject) => {
      const options = { port, host: '127.0.0.1', servername: 'kube.example', headers: { host: 'kube.example' }, ca }
      get({ ...options, path: '/version' }, ({ statusCode }) => resolve(statusCode)).on('error', reject)
    })
    expect(status).toBe(200)
  })

  it.each([{ cert: 'x', key: 'y' }, 'yes', {}])('rejects %o as a certificate', async (tls) => {
    await expect(serve({ tls } as ServeOptions)).rejects.toThrow('option tls must be a boolean or {cert, key} in PEM')
  })

  it('frees its port even while clients are connected', async () => {
    const { url, port, ca } = await start()
    const session = connect(url, { ca })
    session.on('error', () => undefined)
    await ask(session, '/version')
    const silent = connectTcp(port, '127.0.0.1')
    silent.on('error', () => undefined)
    await new Promise((resolve) => silent.once('connect', resolve))
    const idle = httpsRequest({ port, host: '127.0.0.1', ca })
    idle.on('error', () => undefined)
    idle.flushHeaders()
    await served!.close()
    served = await serve({ port })
    expect(served.port).toBe(port)
    silent.destroy()
  })
})

describe('kubeconfigFor', () => {
  const tokens = { secret: { username: 'jane', groups: [] } }

  it.each<ServeOptions>([{ authorize: 'rbac' }, { preset: 'kind' }])('acts as the user with %o', async (options) => {
    const { kubeconfigFor } = await start({ tokens, ...options })
    const config = new KubeConfig()
    config.loadFromString(kubeconfigFor({ token: 'secret', namespace: 'shop' }))
    expect(config.getContextObject(config.currentContext)?.namespace).toBe('shop')
    await expect(config.makeApiClient(CoreV1Api).listNamespace()).rejects.toMatchObject({
      code: 403,
      body: expect.stringContaining('jane'),
    })
  })

  it.each<ServeOptions>([{}, { authorize: () => true }, { user: { username: 'joe', groups: [] } }])(
    'throws for a token that the server would ignore with %o',
    async (options) => {
      const { kubeconfigFor, server } = await start(options)
      for (const token of ['jane', 'eyal']) expect(() => kubeconfigFor({ token })).toThrow('the option tokens')
      expect(kubeconfigFor({ token: server.adminToken, namespace: 'shop' })).toContain('shop')
    },
  )

  it("accepts a service account's token, and any token if a function chooses the user", async () => {
    const { kubeconfigFor, server } = await start({})
    await server.load({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'a' } })
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"spec":{}}' }
    const response = await server.fetch('/api/v1/namespaces/default/serviceaccounts/a/token', init)
    const { status } = (await response.json()) as { status: { token: string } }
    expect(kubeconfigFor({ token: status.token })).toContain(status.token)
    const chosen = await start({ user: () => tokens.secret })
    expect(chosen.kubeconfigFor({ token: 'jane' })).toContain('jane')
  })

  it('throws without TLS, where the token would not be sent', async () => {
    const { kubeconfigFor } = await start({ tokens, tls: false })
    expect(() => kubeconfigFor({ token: 'secret' })).toThrow('pass tls: true')
  })

  it.each([
    ['jane', 'expected { token }'],
    [{ token: '' }, 'expected { token }'],
    [{ token: 'secret', groups: [] }, 'groups'],
  ])('rejects %j', async (user, message) => {
    const { kubeconfigFor } = await start({ tokens })
    expect(() => kubeconfigFor(user as never)).toThrow(message)
  })
})
