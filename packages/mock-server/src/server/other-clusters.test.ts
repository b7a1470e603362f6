import { MemoryKV } from '@freshread/core'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createKubeServer } from '../index.ts'
import { checkForOtherClusters } from './other-clusters.ts'

function setUp() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  const storage = new MemoryKV()
  onTestFinished(() => (warn.mockRestore(), storage.close()))
  const start = async (cluster: boolean) => {
    const server = createKubeServer({ storage, cluster })
    onTestFinished(() => server.close())
    await server.ready()
    return server
  }
  return { warn, storage, start }
}

it.each(['together', 'in turn'])('warns once if two clusters start %s', async (order) => {
  const { warn, start } = setUp()
  const first = start(true)
  if (order === 'in turn') await first
  // Two clusters may never become ready.
  void Promise.allSettled([first, start(true)])
  await expect.poll(() => warn.mock.calls).toEqual([[expect.stringMatching(/option cluster .* only one replica/)]])
})

it('does not warn of a plain replica, a reset or a successor', async () => {
  const { warn, start } = setUp()
  const first = await start(true)
  await first.reset()
  await start(false)
  await first.close()
  await start(true)
  expect(warn).not.toHaveBeenCalled()
})

it('finds a cluster that has its own connection to the storage, and leaves no key', async () => {
  const { warn, storage } = setUp()
  const connect = () => ({ txn: storage.txn.bind(storage), watch: storage.watch.bind(storage) }) as never
  for (const kv of [connect(), connect()]) await checkForOtherClusters(kv, new AbortController().signal)
  await expect.poll(() => warn.mock.calls).toEqual([[expect.stringContaining('only one replica')]])
  await expect.poll(() => storage.read({ start: '/', end: '0' }).kvs).toEqual([])
})

it("does not advance an in-memory storage's revision", async () => {
  const { storage } = setUp()
  const { revision } = storage
  await checkForOtherClusters(storage, new AbortController().signal)
  expect(storage.revision).toBe(revision)
})
