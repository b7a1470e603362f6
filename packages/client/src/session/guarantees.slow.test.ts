import { afterEach, describe, expect, it } from 'vitest'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import type { SessionOptions } from './options.ts'
import { retryOnConflict } from '../api/resource/retry-on-conflict.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import { BASE, CONFIG_MAPS, type Cluster, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import type { ConfigMap } from '../../test/support/kube.ts'

// Two actors, and a cache that stands still. Each test runs with a session and without one: what the session
// guarantees must fail without it, and what holds without it must hold with it.

/** Sends a request; answers its status and body. */
type Actor = (method: string, path: string, body?: object) => Promise<{ status: number; body: ConfigMap }>

let cluster: Cluster | undefined
afterEach(() => cluster?.close())

async function start(session: SessionOptions | undefined, replicas = 1): Promise<{ me: Actor; other: Actor }> {
  const servers = (cluster = await startCluster({ replicas }))
  const direct = (input: string | URL | Request, init?: RequestInit): Promise<Response> =>
    servers.fetch(new Request(input, init))
  const actor =
    (fetch: typeof direct): Actor =>
    (method, path, body) =>
      settle(
        servers.clock,
        (async () => {
          const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
          const response = await fetch(BASE + CONFIG_MAPS + path, {
            method,
            headers: { 'content-type': type },
            ...(body && { body: JSON.stringify(body) }),
          })
          return { status: response.status, body: (await response.json()) as ConfigMap }
        })(),
      )
  const through =
    session && wrapFetch(direct, new FreshReadSession({ clock: servers.clock, random: () => 0, warn() {}, ...session }))
  return { me: actor(through ?? direct), other: actor(direct) }
}

const map = (name: string, v = '1'): ConfigMap => ({ metadata: { name }, data: { v } })
const seen = ({ status, body }: { status: number; body: ConfigMap }): string => body.data?.['v'] ?? String(status)
const CHEAP = '?resourceVersion=0'
const freeze = (): void => cluster!.servers.at(-1)!.control.freeze()

/** What a test saw, with a session of these options or without one. */
type Story = (session: SessionOptions | undefined) => Promise<string[]>

/** Each with what is seen without a session. */
const GUARANTEES: readonly [string, Story, string[], string[]][] = [
  [
    'read your writes: a create, an update and a delete are seen',
    async (session) => {
      const { me } = await start(session)
      await me('POST', '', map('kept'))
      await me('GET', '/kept')
      freeze()
      await me('POST', '', map('a'))
      await me('PATCH', '/kept', { data: { v: '2' } })
      const all = [seen(await me('GET', `/a${CHEAP}`)), seen(await me('GET', `/kept${CHEAP}`))]
      await me('DELETE', '/kept')
      return [...all, seen(await me('GET', `/kept${CHEAP}`))]
    },
    ['1', '2', '404'],
    ['404', '1', '1'],
  ],
  [
    'monotonic reads: what was seen is not unseen, on any replica',
    async (session) => {
      const { me, other } = await start(session, 2)
      await other('POST', '', map('a'))
      await cluster!.clock.step(1000)
      freeze()
      await other('PATCH', '/a', { data: { v: '2' } })
      await cluster!.clock.step(1000)
      // The frozen replica is next.
      await other('GET', '/a')
      const all: string[] = []
      for (let i = 0; i < 4; i++) all.push(seen(await me('GET', `/a${CHEAP}`)))
      return all
    },
    ['1', '2', '2', '2'],
    ['1', '2', '1', '2'],
  ],
  [
    'monotonic reads: what was seen to be gone does not come back',
    async (session) => {
      const { me, other } = await start(session)
      await other('POST', '', map('a'))
      await cluster!.clock.step(1000)
      freeze()
      await other('DELETE', '/a')
      return [seen(await me('GET', '/a')), seen(await me('GET', `/a${CHEAP}`))]
    },
    ['404', '404'],
    ['404', '1'],
  ],
  [
    'monotonic reads: what a list has not shown is not there',
    async (session) => {
      const { me, other } = await start(session)
      await other('POST', '', map('a'))
      await cluster!.clock.step(1000)
      freeze()
      await other('DELETE', '/a')
      const { body } = await me('GET', '?labelSelector=none')
      return [String((body as { items?: unknown[] }).items?.length), seen(await me('GET', `/a${CHEAP}`))]
    },
    ['0', '404'],
    ['0', '1'],
  ],
  [
    'writes follow reads: what a refusal told is seen',
    async (session) => {
      const { me, other } = await start(session)
      await other('POST', '', map('there'))
      await other('POST', '', map('gone'))
      await cluster!.clock.step(1000)
      freeze()
      await other('POST', '', map('new'))
      await other('PATCH', '/there', { data: { v: '2' } })
      await other('DELETE', '/gone')
      const old = { ...map('there'), metadata: { name: 'there', resourceVersion: '1' } }
      return [
        seen(await me('POST', '', map('new'))),
        seen(await me('GET', `/new${CHEAP}`)),
        seen(await me('PUT', '/there', old)),
        seen(await me('GET', `/there${CHEAP}`)),
        seen(await me('DELETE', '/gone')),
        seen(await me('GET', `/gone${CHEAP}`)),
      ]
    },
    ['409', '1', '409', '2', '404', '404'],
    ['409', '404', '409', '1', '404', '1'],
  ],
]

describe('a session guarantees', () => {
  it.each(GUARANTEES)('%s', async (_, story, withSession, without) => {
    expect(await story({})).toEqual(withSession)
    await cluster!.close()
    expect(await story({ plainReads: 'after-write' })).toEqual(withSession)
    await cluster!.close()
    expect(await story(undefined)).toEqual(without)
  })
})

/** Reads as they are without a session; each begins with a write that gives the session a pin. */
const HARMLESS: readonly [string, Story][] = [
  [
    'creating what exists, then reading it',
    async (session) => {
      const { me, other } = await start(session)
      await me('POST', '', map('mine'))
      await me('GET', '/mine')
      freeze()
      await other('POST', '', map('shared'))
      return [seen(await me('POST', '', map('shared'))), seen(await me('GET', '/shared'))]
    },
  ],
  [
    'deleting what is gone, then reading it',
    async (session) => {
      const { me, other } = await start(session)
      await me('POST', '', map('a'))
      await me('GET', '/a')
      freeze()
      await other('DELETE', '/a')
      return [seen(await me('DELETE', '/a')), seen(await me('GET', '/a'))]
    },
  ],
  [
    'a conflict, then reading twice',
    async (session) => {
      const { me, other } = await start(session)
      const { body } = await me('POST', '', map('a'))
      await me('GET', '/a')
      freeze()
      await other('PATCH', '/a', { data: { v: '2' } })
      return [seen(await me('PUT', '/a', body)), seen(await me('GET', '/a')), seen(await me('GET', '/a'))]
    },
  ],
  [
    'trying again after a conflict with what a list shows',
    async (session) => {
      const { me, other } = await start(session)
      await me('POST', '', map('a'))
      await me('GET', '/a')
      freeze()
      await other('PATCH', '/a', { data: { v: '2' } })
      const written = retryOnConflict(
        async () => {
          const { body } = await me('GET', '')
          const [item] = (body as unknown as { items: ConfigMap[] }).items.filter(
            ({ metadata }) => metadata.name === 'a',
          )
          const answer = await me('PUT', '/a', { ...item, data: { v: `${item!.data!['v']}+` } })
          if (answer.status === 409) throw Object.assign(new Error('conflict'), { code: 409 })
          return seen(answer)
        },
        { clock: cluster!.clock, random: () => 0 },
      )
      return [await settle(cluster!.clock, written)]
    },
  ],
]

describe('a session does no harm:', () => {
  it.each(HARMLESS)('%s', async (_, story) => {
    const without = await story(undefined)
    await cluster!.close()
    expect(await story({})).toEqual(without)
    await cluster!.close()
    expect(await story({ plainReads: 'after-write' })).toEqual(without)
  })

  it("a get returns another client's write at once by default, and may lag with plainReads: 'after-write'", async () => {
    const story: Story = async (session) => {
      const { me, other } = await start(session, 2)
      await me('POST', '', map('a'))
      await cluster!.clock.step(1000)
      freeze()
      await other('PATCH', '/a', { data: { v: '2' } })
      await cluster!.clock.step(1000)
      // The frozen replica is next.
      await other('GET', '/a')
      const all: string[] = []
      for (let i = 0; i < 6; i++) all.push(seen(await me('GET', '/a')))
      return all
    }
    expect(await story(undefined)).toEqual(Array(6).fill('2'))
    await cluster!.close()
    expect(await story({})).toEqual(Array(6).fill('2'))
    await cluster!.close()
    expect(await story({ plainReads: 'after-write' })).toEqual(['1', '2', '2', '2', '2', '2'])
  })
})
