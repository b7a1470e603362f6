import { createServer, type RequestListener, type Server } from 'node:http'
import { createServer as createSecureServer, Server as SecureServer } from 'node:https'
import type { KubeObject } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { expectWarning } from '../../../../../../test/setup/warnings.ts'
import { type Answer, ask } from '../../../../test/requests.ts'
import { authoritiesOf, makeCertificate } from '../../../hosts/node/certificate.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../../../server/kube-server.ts'
import type {
  AdmissionResponse,
  AdmissionReview,
  WebhookHandler,
  WebhookTargets,
} from '../../resources/webhook-target.ts'
import { listenOnLoopback } from '../../../../../../test/support/net/listen.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'

let server: KubeServer | undefined
let listening: Server | undefined
afterEach(async () => {
  await server?.close()
  await new Promise((resolve) => (listening === undefined ? resolve(undefined) : listening.close(resolve)))
  listening = undefined
})

const send = (method: string, path: string, body?: object): Promise<Answer> => ask(server!, method, path, body)

const at = (target: WebhookTargets[string]): KubeServerOptions =>
  typeof target === 'object' ? { webhookHandlers: { 'ns/svc': target } } : { webhooks: { 'ns/svc': target } }

const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }

/** Starts a server whose webhooks are in the service `ns/svc`, one for each name. */
async function withHooks(
  kind: 'Validating' | 'Mutating',
  options: KubeServerOptions,
  hooks: Readonly<Record<string, object>>,
): Promise<void> {
  server = createKubeServer(options)
  const webhooks = Object.entries(hooks).map(([name, more]) => ({
    name: `${name}.example.com`,
    clientConfig: { service: { namespace: 'ns', name: 'svc', path: `/${name}` } },
    rules: [rule],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    ...more,
  }))
  const path = `/apis/admissionregistration.k8s.io/v1/${kind.toLowerCase()}webhookconfigurations`
  expect((await send('POST', path, { metadata: { name: 'hooks' }, webhooks })).code).toBe(201)
}

const answer = ({ request, ...review }: AdmissionReview, response: Partial<AdmissionResponse>): AdmissionReview => ({
  ...review,
  response: { uid: request!.uid, allowed: true, ...response },
})

const patch = (...operations: readonly object[]): Partial<AdmissionResponse> => ({
  patchType: 'JSONPatch',
  patch: btoa(JSON.stringify(operations)),
})

/** The webhook's response for each path: status, body and redirect location. */
const answers: Readonly<Record<string, (review: AdmissionReview) => readonly [number, string, string?]>> = {
  '/fine': (review) => [200, JSON.stringify(answer(review, {}))],
  '/redirects': () => [307, '', '/fine'],
  '/circles': () => [307, '', '/circles'],
  '/leaves': () => [307, '', 'http://127.0.0.1:1/'],
  '/large': () => [200, 'x'.repeat(4 * 1024 * 1024)],
  '/text': () => [200, 'hello'],
  '/half': () => [200, '{"kind":'],
  '/empty': () => [200, ''],
  '/busy': () => [503, 'busy'],
  '/status': () => [409, JSON.stringify({ kind: 'Status', apiVersion: 'v1', message: 'own words' })],
}

const answering: RequestListener = (request, response) => {
  let text = ''
  request.on('data', (part: Buffer) => (text += part.toString()))
  request.on('end', () => {
    const [code, body, location] = answers[request.url!.split('?')[0]!]!(JSON.parse(text) as AdmissionReview)
    response.writeHead(code, { 'content-type': 'application/json', ...(location && { location }) }).end(body)
  })
}

/** Starts the webhook on a loopback port, and returns its URL. */
async function listen(webhook: Server): Promise<string> {
  listening = webhook
  const port = await listenOnLoopback(webhook)
  const scheme = webhook instanceof SecureServer ? 'https' : 'http'
  return `${scheme}://127.0.0.1:${port}`
}

/** Restricts a webhook to objects with the label `for=<name>`. */
const only = (name: string): object => ({ objectSelector: { matchLabels: { for: name } } })

const createFor = (name: string): Promise<Answer> => send('POST', MAPS, { metadata: { name, labels: { for: name } } })

const create = (name: string): Promise<Answer> => send('POST', MAPS, { metadata: { name }, data: { k: 'v' } })

describe('a validating webhook', () => {
  it('can deny a request and return warnings', async () => {
    const asked: unknown[] = []
    const judge = (review: AdmissionReview): AdmissionReview => {
      const { operation, name, object } = review.request!
      asked.push([operation, name, (object as KubeObject | null)?.['data']])
      const status = { code: 418, message: 'not so' }
      return answer(review, name === 'bad' ? { allowed: false, status } : { warnings: ['careful'] })
    }
    await withHooks('Validating', at(judge), { a: {} })
    expect(await create('good')).toMatchObject({ code: 201 })
    const message = 'admission webhook "a.example.com" denied the request: not so'
    expect(await create('bad')).toMatchObject({ code: 418, message })
    expect(await send('DELETE', `${MAPS}/good`)).toMatchObject({ code: 200 })
    expect(asked).toEqual([
      ['CREATE', 'good', { k: 'v' }],
      ['CREATE', 'bad', { k: 'v' }],
      ['DELETE', 'good', undefined],
    ])
  })

  it("times out on the server's clock if it hangs", async () => {
    const clock = new FakeClock()
    let asked: () => void
    const isAsked = new Promise<void>((resolve) => (asked = resolve))
    const hang = (): Promise<never> => (asked(), new Promise<never>(() => undefined))
    await withHooks('Validating', { ...at(hang), clock }, { a: { timeoutSeconds: 3 } })
    const refused = create('a')
    await isAsked
    await clock.step(3000)
    expect(await refused).toMatchObject({
      code: 500,
      message:
        'Internal error occurred: failed calling webhook "a.example.com": failed to call webhook: ' +
        'Post "https://svc.ns.svc:443/a?timeout=3s": context deadline exceeded',
    })
  })

  it.each([
    [{}, 'webhook response was absent'],
    [{ response: { uid: 'x', allowed: true } }, /expected response.uid="[^"]+", got "x"/],
  ])('fails the call if it returns %j', async (nonsense, text) => {
    await withHooks(
      'Validating',
      at(() => nonsense),
      { a: {} },
    )
    const { code, message } = await create('a')
    expect([code, message]).toEqual([500, expect.stringMatching(text)])
  })

  it('is called over HTTP at the configured URL, and its invalid responses are reported', async () => {
    const origin = await listen(createServer(answering))
    const names = Object.keys(answers).map((path) => path.slice(1))
    await withHooks('Validating', at(origin), Object.fromEntries(names.map((name) => [name, only(name)])))
    const said = names.map(async (name) => {
      const { code, message = '' } = await createFor(name)
      return [name, code === 201 ? 'created' : message.replace(/^.* failed to call webhook: /, '')]
    })
    const notParsed = "couldn't get version/kind; json parse error:"
    // The words of the real server, but for those that it lets pass.
    expect(Object.fromEntries(await Promise.all(said))).toEqual({
      fine: 'created',
      redirects: 'created',
      circles: 'Post "/circles": stopped after 10 redirects',
      leaves: `Post "http://127.0.0.1:1/": only redirects to ${origin} are followed`,
      large: 'the response has more than 3145728 bytes',
      text: expect.stringContaining(`${notParsed} json: cannot unmarshal string into Go value of type struct`),
      half: `${notParsed} unexpected end of JSON input`,
      empty: '0-length response with status code: 200 and content type: application/json',
      busy: 'the server is currently unable to handle the request',
      status: 'own words',
    })
  })

  it('needs a certificate for its in-cluster name, signed by the CA in caBundle', async () => {
    const [{ cert, key }, stranger] = await Promise.all([makeCertificate(['svc.ns.svc']), makeCertificate(['a'])])
    const origin = await listen(createSecureServer({ cert, key }, answering))
    const calling = (name: string, path: string, caBundle?: string): object => ({
      ...only(path.slice(1)),
      clientConfig: { service: { namespace: 'ns', name, path }, ...(caBundle && { caBundle: btoa(caBundle) }) },
    })
    await withHooks(
      'Validating',
      { webhooks: { 'ns/svc': origin, 'ns/other': origin } },
      {
        a: calling('svc', '/fine', authoritiesOf(cert)),
        b: { ...calling('svc', '/fine', stranger.cert), ...only('stranger') },
        c: { ...calling('svc', '/fine'), ...only('unknown') },
        d: { ...calling('other', '/fine', authoritiesOf(cert)), ...only('misnamed') },
      },
    )
    const untrusted = 'tls: failed to verify certificate: x509: certificate'
    expect(await createFor('fine')).toMatchObject({ code: 201 })
    expect((await createFor('stranger')).message).toContain(`${untrusted} signed by unknown authority`)
    expect((await createFor('unknown')).message).toContain(`${untrusted} signed by unknown authority`)
    expect((await createFor('misnamed')).message).toContain(`${untrusted} is valid for svc.ns.svc, not other.ns.svc`)
  })
})

describe('a mutating webhook', () => {
  it('changes the stored object, and is reinvoked after another webhook changes it', async () => {
    const seen: unknown[] = []
    const look = (review: AdmissionReview): AdmissionReview => {
      seen.push((review.request!['object'] as KubeObject)['data'])
      return answer(review, {})
    }
    const add = (review: AdmissionReview): AdmissionReview =>
      answer(review, patch({ op: 'add', path: '/data/l', value: 'm' }))
    const adding = { clientConfig: { service: { namespace: 'ns', name: 'add' } } }
    const webhooks = { 'ns/svc': look, 'ns/add': add }
    await withHooks('Mutating', { webhooks }, { a: { reinvocationPolicy: 'IfNeeded' }, b: adding })
    const changed = { k: 'v', l: 'm' }
    expect((await create('x'))['data']).toEqual(changed)
    expect(seen).toEqual([{ k: 'v' }, changed])
    expect((await send('GET', `${MAPS}/x`))['data']).toEqual(changed)
  })
})

it('warns and calls no webhook if the webhooks option is not set', async () => {
  expectWarning('webhooks are disabled')
  await withHooks('Validating', {}, { a: {} })
  expect((await create('a')).code).toBe(201)
})

it("a function's edits to its review are not stored", async () => {
  const edit = (review: AdmissionReview): AdmissionReview => {
    Object.assign((review.request!.object as { metadata: object }).metadata, { labels: { edited: 'true' } })
    return answer(review, { allowed: true })
  }
  await withHooks('Validating', at(edit), { a: {} })
  await create('a')
  expect((await server!.dump('configmaps')).filter(({ metadata }) => metadata.labels?.['edited'])).toEqual([])
})

describe('a fetch-style handler', () => {
  const denying = (message: string): WebhookHandler => ({
    fetch: async (request) =>
      Response.json(answer((await request.json()) as AdmissionReview, { allowed: false, status: { message } })),
  })

  it('receives the URL and the headers that the real server sends', async () => {
    const handler: WebhookHandler = {
      fetch: (request, options) =>
        denying(`${request.method} ${request.url} ${request.headers.get('content-type')}`).fetch(request, options),
    }
    await withHooks('Validating', at(handler), { a: { timeoutSeconds: 7 } })
    expect((await create('a')).message).toContain('POST https://svc.ns.svc/a?timeout=7s application/json')
  })

  it("is selected from an array of handlers by the webhook's path", async () => {
    const handlers = ['/a', '/b'].map((path) => ({ path, ...denying(`from ${path}`) }))
    await withHooks('Validating', at(handlers), { b: {} })
    expect((await create('a')).message).toContain('denied the request: from /b')
  })

  it('fails the call when no handler has the path', async () => {
    await withHooks('Validating', at([{ path: '/a', ...denying('') }]), { b: {} })
    expect((await create('a')).message).toContain(
      'no handler in the option webhookHandlers has the path "/b" (their paths: /a)',
    )
  })

  it("sees the request's signal abort when timeoutSeconds expires", async () => {
    const clock = new FakeClock()
    let received: (request: Request) => void
    const receiving = new Promise<Request>((resolve) => (received = resolve))
    const fetch = (request: Request): Promise<never> => (received(request), new Promise(() => undefined))
    await withHooks('Validating', { ...at({ fetch }), clock }, { a: { timeoutSeconds: 3 } })
    const refused = create('a')
    const { signal } = await receiving
    await clock.step(3000)
    expect(signal.aborted).toBe(true)
    expect((await refused).message).toContain('context deadline exceeded')
  })

  it("receives the server's clock, so that it can deny before the timeout", async () => {
    const clock = new FakeClock()
    const fetch = vi.fn(denying('late').fetch)
    await withHooks('Validating', { ...at({ fetch }), clock }, { a: {} })
    await create('a')
    expect(fetch.mock.calls[0]![1].clock).toBe(clock)
  })

  it('can call onError to log an error with its stack', async () => {
    expectWarning(/the webhook at \/a failed: Error: a bug\n +at .*webhooks\.test\.ts/)
    const handler: WebhookHandler = {
      fetch(request, options) {
        options.onError(new Error('a bug'))
        return denying('internal error').fetch(request, options)
      },
    }
    await withHooks('Validating', at(handler), { a: {} })
    expect((await create('a')).message).toContain('denied the request: internal error')
  })

  it.each([
    [() => new Response('busy', { status: 503 }), 'the server is currently unable to handle the request'],
    [() => ({}) as Response, "the webhook's fetch() did not return a Response"],
    [() => Promise.reject(new Error('a bug')), '?timeout=10s": a bug'],
  ])('fails the call if its response is not an AdmissionReview: %#', async (fetch, message) => {
    await withHooks('Validating', at({ fetch }), { a: {} })
    expect((await create('a')).message).toContain(message)
  })

  it('fails the call if its response exceeds 3 MiB, and the rest of the body is not read', async () => {
    let mebibytes = 0
    const body = new ReadableStream({
      pull: (stream) => (++mebibytes < 50 ? stream.enqueue(new Uint8Array(2 ** 20)) : stream.close()),
    })
    await withHooks('Validating', at({ fetch: () => new Response(body) }), { a: {} })
    expect((await create('a')).message).toContain('the response has more than 3145728 bytes')
    expect(mebibytes).toBeLessThan(7)
  })

  const routed = { path: '/a', ...denying('') }
  it.each([
    [[routed], "{ 'namespace/name': handlers }"],
    [routed, "{ 'namespace/name': handlers }"],
    [{ 'ns/svc': [routed, undefined] }, "webhookHandlers['ns/svc'][1] must be a handler {path, fetch}"],
    [{ 'ns/svc': [denying('')] }, "webhookHandlers['ns/svc'][0] must be a handler {path, fetch}"],
    [{ 'ns/svc': [routed, routed] }, "webhookHandlers['ns/svc'][1] must be the only handler with the path /a"],
  ])('makes createKubeServer throw if webhookHandlers is malformed: %#', (webhookHandlers, message) => {
    expect(() => createKubeServer({ webhookHandlers } as KubeServerOptions)).toThrow(message)
  })

  it('is rejected in the webhooks option, with an error that suggests webhookHandlers', () => {
    const options = { webhooks: { 'ns/svc': [routed] } } as unknown as KubeServerOptions
    expect(() => createKubeServer(options)).toThrow('pass fetch handlers as webhookHandlers')
  })

  it('is rejected if the same service is in both webhooks and webhookHandlers', () => {
    expect(() => createKubeServer({ ...at(routed), ...at('https://127.0.0.1:9443') })).toThrow('both have ns/svc')
  })
})
