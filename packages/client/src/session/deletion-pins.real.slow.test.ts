// From Kubernetes 1.38, an eviction, a binding and the removal of a last finalizer return the version of their change.
import { defaultEmulatedVersion } from '@freshread/core'
import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, it, onTestFinished } from 'vitest'
import { oracleVersion } from '../../../../test/support/real-server/files.ts'
import { FreshReadSession, wrapFetch } from '../index.ts'
import { BASE } from '../../test/support/clusters/cluster.ts'
import { realVersion } from '../../test/support/clusters/real-cluster.ts'

const FINALIZERS = ['example.com/hold']
const PATCH_TYPES = { merge: 'application/merge-patch+json', json: 'application/json-patch+json' }
let namespaces = 0

/** A pod, a list or a Status. */
interface Body {
  metadata: { resourceVersion: string }
  items: unknown[]
}

/** A new namespace with the pod "a", which `other` creates. `own` sends requests through a session. */
async function setUp(emulatedVersion: string, metadata = {}, spec = {}) {
  const realURL = process.env['KUBE_API']
  const mock = realURL ? undefined : createKubeServer({ emulatedVersion })
  onTestFinished(() => mock?.close())
  const base = realURL ?? BASE
  const urls: string[] = []
  const plain = (url: string | URL | Request, init?: RequestInit) => {
    urls.push(String(url))
    return mock ? mock.fetch(new Request(url, init)) : fetch(url, init)
  }
  const namespace = `pins-${process.pid}-${namespaces++}`
  const caller =
    (send: typeof plain) =>
    async (method: string, path: string, body?: unknown, type = 'application/json') => {
      const url = base + (path.startsWith('/') ? path : `/api/v1/namespaces/${namespace}/${path}`)
      const response = await send(url, { method, headers: { 'content-type': type }, body: JSON.stringify(body) })
      expect(response.ok, `${method} ${path}`).toBe(true)
      return response.json() as Promise<Body>
    }
  const [own, other] = [caller(wrapFetch(plain, new FreshReadSession())), caller(plain)]
  await other('POST', '/api/v1/namespaces', { metadata: { name: namespace } })
  const containers = [{ name: 'c', image: 'i' }]
  await other('POST', 'pods', { metadata: { name: 'a', ...metadata }, spec: { containers, ...spec } })
  const listed = await own('GET', 'pods')

  return {
    own,
    other,
    /** Sends a cached list through the session, and returns its pin and the pods. */
    async cachedList() {
      const { items } = await own('GET', 'pods?resourceVersion=0')
      return { pin: new URL(urls.at(-1)!).searchParams.get('resourceVersion'), items }
    },
    /** The version of the pod's last watch event. */
    async lastEvent() {
      const query = `watch&timeoutSeconds=1&resourceVersion=${listed.metadata.resourceVersion}`
      const events = await (await plain(`${base}/api/v1/namespaces/${namespace}/pods?${query}`)).text()
      return JSON.parse(events.trim().split('\n').at(-1)!).object.metadata.resourceVersion
    },
  }
}

type Setup = Awaited<ReturnType<typeof setUp>>
type Write = (setup: Setup) => Promise<unknown>

const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'a' } }
const binding = { metadata: { name: 'a' }, target: { name: 'n' } }
const evict: Write = ({ own }) => own('POST', 'pods/a/eviction', eviction)

/** Deletes the pod, and then removes its finalizer with the body that `bodyOf` creates from the terminating pod. */
const finalize =
  (type: keyof typeof PATCH_TYPES | 'put', bodyOf: (pod: Body) => unknown): Write =>
  async ({ own }) => {
    const body = bodyOf(await own('DELETE', 'pods/a'))
    return type === 'put' ? own('PUT', 'pods/a', body) : own('PATCH', 'pods/a', body, PATCH_TYPES[type])
  }
const jsonPatch = (op: string) =>
  finalize('json', ({ metadata }) => [
    { op, path: '/metadata/resourceVersion', value: metadata.resourceVersion },
    { op: 'remove', path: '/metadata/finalizers' },
  ])

const held = { finalizers: FINALIZERS }
const writes: [name: string, write: Write, expected: unknown[], metadata?: object, spec?: object][] = [
  ['an eviction that removes the pod', evict, []],
  [
    'an eviction that starts a graceful deletion',
    evict,
    [{ metadata: { deletionGracePeriodSeconds: 30 } }],
    {},
    { nodeName: 'n' },
  ],
  ['a binding', ({ own }) => own('POST', 'pods/a/binding', binding), [{ spec: { nodeName: 'n' } }]],
  ['a POST to /bindings', ({ own }) => own('POST', 'bindings', binding), [{ spec: { nodeName: 'n' } }]],
  [
    'an update that removes the last finalizer',
    finalize('put', (pod) => ({ ...pod, metadata: { ...pod.metadata, finalizers: [] } })),
    [],
    held,
  ],
  [
    'such a merge patch with a resourceVersion',
    finalize('merge', ({ metadata: { resourceVersion } }) => ({ metadata: { resourceVersion, finalizers: null } })),
    [],
    held,
  ],
  ['such a JSON patch that replaces the resourceVersion', jsonPatch('replace'), [], held],
  ['such a JSON patch that tests the resourceVersion', jsonPatch('test'), [], held],
]

describe.each(realVersion ? [realVersion] : [defaultEmulatedVersion, oracleVersion])('on Kubernetes %s', (version) => {
  const hasVersions = Number(version.split('.')[1]) >= 38

  it.each(writes)(
    `the cached list after %s is ${hasVersions ? 'pinned to its last event' : 'consistent'}`,
    async (...row) => {
      const [, write, expected, metadata, spec] = row
      const setup = await setUp(version, metadata, spec)
      await write(setup)
      const { pin, items } = await setup.cachedList()
      expect(items).toMatchObject(expected)
      expect(pin).toBe(hasVersions ? await setup.lastEvent() : null)
    },
  )

  it.each([
    ['a merge patch', { metadata: { finalizers: null } }, PATCH_TYPES.merge],
    [
      'a JSON patch that removes the resourceVersion',
      [
        { op: 'remove', path: '/metadata/resourceVersion', value: '1' },
        { op: 'remove', path: '/metadata/finalizers' },
      ],
      PATCH_TYPES.json,
    ],
  ])('the last finalizer gives no pin if %s has no precondition', async (_name, body, type) => {
    const { own, cachedList } = await setUp(version, held)
    await own('DELETE', 'pods/a')
    await own('PATCH', 'pods/a', body, type)
    expect(await cachedList()).toEqual({ pin: null, items: [] })
  })

  it('a dry run of an eviction or a binding leaves the pin unchanged', async () => {
    const { own, other, cachedList } = await setUp(version)
    const { pin } = await cachedList()
    await other('PATCH', 'pods/a', { metadata: { labels: { a: 'b' } } }, PATCH_TYPES.merge)
    await own('POST', 'pods/a/eviction?dryRun=All', eviction)
    await own('POST', 'pods/a/binding?dryRun=All', binding)
    expect((await cachedList()).pin).toBe(pin)
  })
})
