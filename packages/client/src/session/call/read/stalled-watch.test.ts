import { expect, it, onTestFinished } from 'vitest'
import { BASE, CONFIG_MAPS, settle, startCluster } from '../../../../test/support/clusters/cluster.ts'
import { wrapFetch } from '../../../adapters/fetch/fetch.ts'
import { jsonLines } from '../../../protocol/json-lines.ts'
import { FreshReadSession } from '../../fresh-read-session.ts'
import type { SessionOptions } from '../../options.ts'

const WATCH = `${BASE}${CONFIG_MAPS}?watch=1&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersion=0&resourceVersionMatch=NotOlderThan`

/** A session that has created `a` under a frozen cache. */
async function start(options: SessionOptions = {}) {
  const cluster = await startCluster()
  onTestFinished(cluster.close)
  const { clock, kube } = cluster
  const session = new FreshReadSession({ clock, ...options })
  const fetch = wrapFetch((input, init) => cluster.fetch(new Request(input, init)), session)
  kube.control.freeze()
  const headers = { 'content-type': 'application/json' }
  const create = (name: string) =>
    fetch(BASE + CONFIG_MAPS, { method: 'POST', headers, body: JSON.stringify({ metadata: { name } }) })
  await create('a')
  async function firstEvent(query = '') {
    for await (const [event] of jsonLines<{ type: string }>((await fetch(WATCH + query)).body!)) return event!.type
    return undefined
  }
  return {
    clock,
    control: kube.control,
    session,
    fetch,
    create,
    probes: () => cluster.sent.filter((url) => url.includes('freshread=probe')),
    watch: (query?: string) => settle(clock, firstEvent(query)),
  }
}

it('drops the pin after one 504 event, for as long as the stall lasts', async () => {
  const { watch, clock, session } = await start()
  const types = []
  for (let i = 0; i < 4; i++) types.push(await watch().finally(() => clock.step(40_000)))
  expect(types).toEqual(['ERROR', 'BOOKMARK', 'BOOKMARK', 'BOOKMARK'])
  expect(session.stats().unpin).toBe(3)
})

it("leaves the mock server's next fault to the watch when it probes the cache first", async () => {
  const { watch, fetch, control, clock } = await start()
  await watch()
  control.failNext({ status: 418 })
  expect((await settle(clock, fetch(WATCH))).status).toBe(418)
})

it('falls back to resourceVersion=0 after a 504 event, even after a delete', async () => {
  const { watch, fetch } = await start()
  await fetch(`${BASE}${CONFIG_MAPS}/a`, { method: 'DELETE' })
  expect([await watch(), await watch()]).toEqual(['ERROR', 'BOOKMARK'])
})

it('receives no 504 event if the stall has lasted for minutes without a read', async () => {
  const { watch, clock } = await start()
  await watch()
  await clock.step(300_000)
  expect(await watch()).toBe('BOOKMARK')
})

it('does not test a version that the cache has served since its miss', async () => {
  const { watch, control, probes } = await start()
  await watch()
  control.thaw()
  for (const _ of [1, 2, 3]) await watch()
  expect(probes()).toHaveLength(1)
})

it('tests no pin a minute after the cache has recovered', async () => {
  const { watch, control, clock, create, probes } = await start()
  await watch()
  control.thaw()
  await watch()
  await clock.step(61_000)
  await create('b')
  await watch()
  expect(probes()).toHaveLength(1)
})

it('sends a valid watch without the pin if the caller omitted resourceVersionMatch', async () => {
  const { watch, fetch, clock } = await start()
  await watch()
  const response = await settle(clock, fetch(WATCH.replace('&resourceVersionMatch=NotOlderThan', '')))
  await response.body!.cancel()
  expect(response.status).toBe(200)
})

it('includes a new write once the cache has recovered', async () => {
  const { watch, control, create } = await start()
  await watch()
  control.thaw()
  control.lag(1000)
  await create('b')
  expect(await watch('&fieldSelector=metadata.name%3Db')).toBe('ADDED')
})

it('receives no 504 event after a get has found the stall', async () => {
  const { watch, fetch, clock } = await start({ warn() {} })
  await settle(clock, fetch(`${BASE}${CONFIG_MAPS}/a?resourceVersion=0`))
  expect(await watch()).toBe('BOOKMARK')
})

it.each<SessionOptions>([{ fallback: 'error' }, { consistent: true } as SessionOptions])(
  'never starts from an older state with %j',
  async (options) => {
    const { watch } = await start(options)
    expect([await watch(), await watch()]).toEqual(['ERROR', 'ERROR'])
  },
)
