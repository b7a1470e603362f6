// Runs `remove` of docs/client/writes.md.
import type { AxiosInstance } from 'axios'
import { expect, test } from 'vitest'
import { configMap } from '../support/objects.ts'
import { axiosWithSession, startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleWith } from './sample-folder.ts'

async function start() {
  const cluster = await startSampleCluster()
  const { http } = await axiosWithSession(cluster.url)
  const code = sampleWith('docs/client/writes.md', 'function remove')
  const { remove } = await importSample<{ remove: (http: AxiosInstance, name: string) => Promise<void> }>(code)
  const maps = cluster.kube.resource('v1', 'configmaps', { namespace: 'default' })
  await maps.create(configMap('a'))
  cluster.server.control.failNext({ status: 429, match: { verb: 'delete' } })
  return { ...cluster, maps, remove: (name: string) => remove(http, name) }
}

test('deletes after a 429, and fails the second time', async () => {
  const { remove, names } = await start()
  await remove('a')
  expect(await names('configmaps')).not.toContain('a')
  await expect(remove('a')).rejects.toThrow('404')
})

test.each(['', '..', '../secrets/db'])('refuses the name %j', async (name) => {
  await expect((await start()).remove(name)).rejects.toThrow('Invalid name')
})

test("keeps a colleague's new object of that name", async () => {
  const { server, maps, remove, names } = await start()
  // The colleague acts just before the retry is served.
  async function replace(): Promise<undefined> {
    await maps.delete('a')
    await maps.create(configMap('a'))
  }
  server.control.failNext(replace, { verb: 'delete' })
  await expect(remove('a')).rejects.toThrow('409')
  expect(await names('configmaps')).toContain('a')
})
