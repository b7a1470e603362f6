import { describe, expect, it, onTestFinished } from 'vitest'
import { BASE, CONFIG_MAPS, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { wrapFetch } from '../adapters/fetch/fetch.ts'
import { FreshReadSession } from './fresh-read-session.ts'

async function start() {
  const featureGates = { ConsistentListFromCacheSkipTimeoutFallback: true }
  const cluster = await startCluster({ emulatedVersion: '1.38', featureGates })
  onTestFinished(() => cluster.close())
  const session = new FreshReadSession({ clock: cluster.clock, random: () => 0 })
  const statuses: number[] = []
  session.on('response', ({ status }) => statuses.push(status))
  const fetch = wrapFetch((input, init) => cluster.fetch(new Request(input, init)), session)
  const send = (method: string, path: string) => {
    const body = method === 'POST' || method === 'PUT' ? '{"metadata":{"name":"a"}}' : null
    return settle(
      cluster.clock,
      fetch(BASE + CONFIG_MAPS + path, { method, body, headers: { 'content-type': 'application/json' } }),
    )
  }
  return { ...cluster, send, statuses }
}

describe('on Kubernetes 1.38 without the fallback to storage', () => {
  it.each([
    ['GET', [429, 504, 504, 504, 504, 200]],
    ['PUT', [429, 429, 429, 429, 429, 200]],
    ['DELETE', [429, 429, 429, 429, 429, 200]],
  ])('a %s outlasts a cache that stalls for 20 seconds', async (method, expected) => {
    const { kube, clock, send, statuses } = await start()
    kube.control.freeze()
    await send('POST', '')
    clock.setTimeout(() => kube.control.thaw(), 20_000)
    await send(method, '/a')
    expect(statuses.slice(1)).toEqual(expected)
  })

  it("a get after a delete is pinned at the resourceVersion of the delete's Status", async () => {
    const { kube, send, sent } = await start()
    await send('POST', '')
    kube.control.lag(500)
    const { kind, metadata } = await (await send('DELETE', '/a')).json()
    expect(kind).toBe('Status')
    expect((await send('GET', '/a?resourceVersion=0')).status).toBe(404)
    expect(sent.at(-1)).toBe(`${CONFIG_MAPS}/a?resourceVersion=${metadata.resourceVersion}`)
  })
})
