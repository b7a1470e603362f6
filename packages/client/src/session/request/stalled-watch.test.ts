import { expect, it, onTestFinished } from 'vitest'
import { BASE, CONFIG_MAPS, settle, startCluster } from '../../../test/cluster.ts'
import { wrapFetch } from '../../adapters/fetch.ts'
import { jsonLines } from '../../protocol/json-lines.ts'
import { FreshReadSession } from '../fresh-read-session.ts'
import type { SessionOptions } from '../options.ts'

const WATCH = `${BASE}${CONFIG_MAPS}?watch=1&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersion=0&resourceVersionMatch=NotOlderThan`

/** A session that has created `a` under a frozen cache. */
async function start(options: SessionOptions = {}) {
  const cluster = await startCluster()
  onTestFinished(cluster.close)
  const { clock, kube, sent } = cluster
  const session = new FreshReadSession({ clock, ...options })
  const fetch = wrapFetch((input, init) => cluster.fetch(new Request(input, init)), session)
  kube.control.freeze()
  const body = JSON.stringify({ metadata: { name: 'a' } })
  await fetch(BASE + CONFIG_MAPS, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  async function firstEvent() {
    for await (const [event] of jsonLines<{ type: string }>((await fetch(WATCH)).body!)) return event!.type
    return undefined
  }
  const isUnchanged = () => BASE + sent.at(-1) === WATCH
  return { clock, control: kube.control, session, fetch, isUnchanged, watch: () => settle(clock, firstEvent()) }
}

it('drops the pin after one 504 event, for as long as the stall lasts', async () => {
  const { watch, clock, session } = await start()
  const types = []
  for (let i = 0; i < 4; i++) types.push(await watch().finally(() => clock.step(40_000)))
  expect(types).toEqual(['ERROR', 'BOOKMARK', 'BOOKMARK', 'BOOKMARK'])
  expect(session.stats().unpin).toBe(3)
})

it('restores the version 0 that a deletion had removed', async () => {
  const { watch, fetch } = await start()
  await fetch(`${BASE}${CONFIG_MAPS}/a`, { method: 'DELETE' })
  expect([await watch(), await watch()]).toEqual(['ERROR', 'BOOKMARK'])
})

it('pins again once a watch has shown that the cache has caught up', async () => {
  const { watch, control, clock, isUnchanged } = await start()
  await watch()
  control.thaw()
  await clock.step(0)
  await watch()
  await watch()
  expect(isUnchanged()).toBe(false)
})

it('pins again after a minute without a watch', async () => {
  const { watch, clock } = await start()
  await watch()
  await clock.step(61_000)
  expect(await watch()).toBe('ERROR')
})

it.each<SessionOptions>([{ fallback: 'error' }, { consistent: true } as SessionOptions])(
  'never starts from an older state with %j',
  async (options) => {
    const { watch } = await start(options)
    expect([await watch(), await watch()]).toEqual(['ERROR', 'ERROR'])
  },
)
