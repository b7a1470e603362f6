import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import { Informer } from '../cache/informer.ts'
import { KubeClient } from '../api/kube-client.ts'
import type { SessionOptions } from './options.ts'
import { retryOnConflict } from '../api/resource/retry-on-conflict.ts'
import type { ConfigMap } from '../../test/support/kube.ts'

// What a session does on a kube-apiserver whose caches stand still, beside what is seen without one:
//   KUBE_API=http://127.0.0.1:18080 KUBE_CONTROL=http://127.0.0.1:18085 vitest run frozen-cache
// `test/conformance/oracle/README.md` says how to start it. KUBE_REPLICA is a second one on the same etcd, whose caches are not held back.

const { KUBE_API: api, KUBE_CONTROL: control, KUBE_REPLICA: replica = api } = process.env
const MAPS = '/api/v1/namespaces/default/configmaps'

/** Sends a request; answers its status and body. */
type Actor = (method: string, path: string, body?: object) => Promise<{ status: number; body: ConfigMap }>

const set = (state: 'freeze' | 'thaw'): Promise<unknown> => fetch(`${control}/${state}`, { method: 'POST' })
const seen = ({ status, body }: { status: number; body: ConfigMap }): string => body.data?.['v'] ?? String(status)
const map = (name: string, v = '1'): ConfigMap => ({ metadata: { name }, data: { v } })

/** Through a session, or without one. `servers` take turns. */
function actor(session: SessionOptions | undefined, servers: readonly string[] = [api!]): Actor {
  let turn = 0
  const direct = (input: string | URL | Request, init?: RequestInit): Promise<Response> =>
    fetch(String(input).replace(api!, servers[turn++ % servers.length]!), init)
  const through = session ? wrapFetch(direct, new FreshReadSession(session)) : direct
  return async (method, path, body) => {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
    const headers = { 'content-type': type }
    const response = await through(api + MAPS + path, { method, headers, ...(body && { body: JSON.stringify(body) }) })
    return { status: response.status, body: (await response.json()) as ConfigMap }
  }
}

/** What is seen; each begins with a write that gives the session a pin, and goes on with caches that stand still. */
const ROWS: readonly [string, (me: Actor, other: Actor, name: string) => Promise<string[]>][] = [
  [
    'create what exists already, GET',
    async (me, other, name) => {
      await other('POST', '', map(name))
      return [seen(await me('POST', '', map(name))), seen(await me('GET', `/${name}`))]
    },
  ],
  [
    'delete what is gone, GET',
    async (me, other, name) => {
      await me('POST', '', map(name))
      await me('GET', `/${name}`)
      await other('DELETE', `/${name}`)
      return [seen(await me('DELETE', `/${name}`)), seen(await me('GET', `/${name}`))]
    },
  ],
  [
    'update an old version, GET, GET',
    async (me, other, name) => {
      const { body } = await me('POST', '', map(name))
      await other('PATCH', `/${name}`, { data: { v: '2' } })
      const put = await me('PUT', `/${name}`, body)
      return [String(put.status), seen(await me('GET', `/${name}`)), seen(await me('GET', `/${name}`))]
    },
  ],
  [
    'try again after a conflict with what a LIST shows',
    async (me, other, name) => {
      await me('POST', '', map(name))
      await me('GET', `/${name}`)
      await other('PATCH', `/${name}`, { data: { v: '2' } })
      const written = await retryOnConflict(async () => {
        const { items } = (await me('GET', '')).body as unknown as { items: ConfigMap[] }
        const found = items.find(({ metadata }) => metadata.name === name)
        const answer = await me('PUT', `/${name}`, { ...found, data: { v: `${found?.data?.['v']}+` } })
        if (answer.status === 409) throw Object.assign(new Error('conflict'), { code: 409 })
        return seen(answer)
      })
      return [written]
    },
  ],
]

describe.skipIf(!api || !control)('on a real server with frozen watch caches', () => {
  beforeAll(() => set('thaw'))
  afterAll(() => set('thaw'))

  it.each(ROWS)('%s: the result is the same with and without a session', { timeout: 120_000 }, async (what, story) => {
    const told: string[][] = []
    // Only this session pins a plain GET, and so waits for the frozen cache in vain.
    const warnings: string[] = []
    const pinning: SessionOptions = { plainReads: 'after-write', warn: (message) => void warnings.push(message) }
    for (const [i, session] of [undefined, {}, pinning].entries()) {
      const [me, other] = [actor(session), actor(undefined)]
      const name = `row-${ROWS.findIndex(([one]) => one === what)}-${i}-${Date.now()}`
      await me('POST', '', map(`${name}-mine`))
      await me('GET', `/${name}-mine`)
      await set('freeze')
      told.push(await story(me, other, name).finally(() => set('thaw')))
    }
    console.log(what, told)
    expect(told.slice(1)).toEqual([told[0], told[0]])
    expect(warnings.filter((message) => !message.includes('did not reach the version'))).toEqual([])
  })

  it("a get returns another client's write at once by default, on every replica", { timeout: 120_000 }, async () => {
    const told: string[][] = []
    for (const session of [undefined, {}, { plainReads: 'after-write' as const }]) {
      const [me, other] = [actor(session, [replica!, api!]), actor(undefined)]
      const name = `replicas-${Date.now()}`
      await me('POST', '', map(name))
      await new Promise((resolve) => setTimeout(resolve, 500))
      await set('freeze')
      await other('PATCH', `/${name}`, { data: { v: '2' } })
      const all: string[] = []
      for (let i = 0; i < 6; i++) all.push(seen(await me('GET', `/${name}`)))
      await set('thaw')
      told.push(all)
    }
    console.log('replicas', told)
    expect(told.slice(0, 2)).toEqual(Array(2).fill(Array(6).fill('2')))
    // From the cache, never back.
    expect(told[2]!.toSorted()).toEqual(told[2])
  })

  it('waitForFresh for a write that its selector does not match takes less than a second', async () => {
    const maps = new KubeClient({ baseURL: api! }).resource('v1', 'configmaps', { namespace: 'default' })
    const informer = new Informer(maps, { labelSelector: 'app=none' })
    await informer.start().whenSynced()
    const took: number[] = []
    for (let i = 0; i < 5; i++) {
      const { metadata } = await maps.create({ metadata: { generateName: 'foreign-' } })
      const began = Date.now()
      await informer.waitForFresh(metadata!.resourceVersion!, { timeoutMs: 30_000 })
      took.push(Date.now() - began)
    }
    informer.stop()
    console.log('waitForFresh', took, 'ms')
    expect(Math.min(...took)).toBeLessThan(1000)
  })
})
