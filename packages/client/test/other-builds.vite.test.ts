import { afterAll, describe, expect, test, vi } from 'vitest'
import type * as Client from '../src/index.ts'

type Build = typeof Client

/** Loads the client again, as a bundler does. The real build defines the same constant. */
async function load(buildId: string): Promise<Build> {
  vi.resetModules()
  vi.stubGlobal('__FRESHREAD_BUILD__', buildId)
  return await import('../src/index.ts')
}

const ours = await load('a')
const copy = await load('a')
const other = await load('b')
afterAll(() => void vi.unstubAllGlobals())

const baseURL = 'http://kube.test'
const POD = { metadata: { name: 'a', namespace: 'default', resourceVersion: '7' } }
const fetch = async (url: string): Promise<Response> =>
  url.includes('missing')
    ? Response.json({ kind: 'Status', code: 404, reason: 'NotFound' }, { status: 404 })
    : Response.json(url.includes('watch') ? { type: 'ADDED', object: POD } : { ...POD, items: [POD] })
const kubeOf = ({ KubeClient }: Build): Client.KubeClient => new KubeClient({ baseURL, fetch })
const podsOf = (build: Build): Client.ResourceClient => kubeOf(build).resource('v1', 'pods', { namespace: 'default' })
const reconcile = async (): Promise<void> => {}

const USES: Record<string, (from: Build) => unknown> = {
  'a session in a client': (from) => new ours.KubeClient({ baseURL, session: new from.FreshReadSession() }),
  'a session in with()': (from) => kubeOf(ours).with({ session: new from.FreshReadSession() }),
  'a session in an adapter': (from) => ours.wrapFetch(globalThis.fetch, new from.FreshReadSession()),
  'a retry budget': (from) => new ours.FreshReadSession({ retryBudget: new from.RetryBudget() }),
  'a client in a recorder': (from) => new ours.EventRecorder(kubeOf(from), { component: 'test' }),
  'a client in a resource client': (from) => new ours.ResourceClient(kubeOf(from), 'v1', 'pods', ''),
  'a resource in an informer': (from) => new ours.Informer(podsOf(from)),
  'a resource in a cache': (from) => new ours.KubeCache().of(podsOf(from)),
  'a resource in a wait': (from) => ours.waitFor(podsOf(from), 'a', () => true),
  'a resource in podLogs': (from) => ours.podLogs(podsOf(from), 'a'),
  'an informer in a controller': (from) => new ours.Controller({ for: new from.Informer(podsOf(from)), reconcile }),
  'a view in a controller': (from) => new ours.Controller({ for: new from.KubeCache().of(podsOf(from)), reconcile }),
}

describe.each(Object.entries(USES))('%s', (_, use) => {
  test('works if it is from another copy of the same build', async () => {
    expect(await use(copy)).toBeDefined()
  })

  test('throws a TypeError if it is from another build', async () => {
    const using = (async () => use(other))()
    await expect(using).rejects.toThrow(TypeError)
    await expect(using).rejects.toThrow(/^Expected an? \w+, got an object\. .* install only one version/)
  })
})

test('a hand-made client throws a TypeError that names the ways to test', () => {
  const double = { session: new ours.FreshReadSession(), server: baseURL, request: vi.fn(), stream: vi.fn() }
  expect(() => new ours.ResourceClient(double as never, 'v1', 'pods', '')).toThrow(
    /^Expected a KubeClient, .* the mock server or the "fetch" option$/,
  )
})

test('a hand-made session throws a TypeError when its adapter is set up', () => {
  const double = { request: vi.fn() }
  expect(() => ours.wrapFetch(globalThis.fetch, double as never)).toThrow('Expected a FreshReadSession')
})

test('an error from another build is recognized', async () => {
  const error: unknown = await podsOf(other)
    .get('missing')
    .catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(ours.KubeError)
  expect(ours.isNotFound(error)).toBe(true)
})

test('a token from another build pins reads', async () => {
  const pods = podsOf(other)
  await pods.create({ metadata: { name: 'a' } })
  const session = new ours.FreshReadSession().fromToken(pods.client.session.toToken())
  const send = vi.fn(async (url: string | URL | Request) => fetch(String(url)))
  await ours.wrapFetch(send, session)(`${baseURL}/api/v1/namespaces/default/pods?resourceVersion=0`)
  expect(send.mock.calls[0]![0]).toContain('resourceVersion=7')
})
