import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { BASE, after } from '../../../test/support/stubs/scripted-session.ts'
import { type Scripted, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { KubeClient } from '../kube-client.ts'

const shardSelector = "shardRange(object.metadata.uid, '0x0000000000000000', '0x10000000000000000')"
const OUTAGE_MS = 20_000

/** The server refuses connections for `OUTAGE_MS`, and then has no objects. */
function setUp(waitForServerMs: number) {
  const clock = new FakeClock(0)
  const respond = (): Scripted => {
    if (clock.now() >= OUTAGE_MS) return { body: { kind: 'ConfigMapList', metadata: {}, items: [] } }
    throw new TypeError('fetch failed', { cause: { code: 'ECONNREFUSED', syscall: 'connect' } })
  }
  const { fetch } = scriptedFetch(clock, [respond])
  const session = new FreshReadSession({ clock, random: () => 0, warn() {} })
  const kube = new KubeClient({ baseURL: BASE, fetch, session, waitForServerMs })
  return { clock, maps: kube.resource('v1', 'configmaps', { namespace: 'default' }) }
}

it("lists the shard after an outage that is within the call's waitForServerMs", async () => {
  const { clock, maps } = setUp(0)
  const deleted = await after(clock, 100_000, maps.deleteCollection({ shardSelector, waitForServerMs: 60_000 }))
  expect(deleted.items).toEqual([])
})

it("does not wait for the list if the call's waitForServerMs is 0, whatever the client's", async () => {
  const { clock, maps } = setUp(60_000)
  const deletion = maps.deleteCollection({ shardSelector, waitForServerMs: 0 })
  await expect(after(clock, 100_000, deletion)).rejects.toThrow(/fetch failed|ECONNREFUSED/)
})
