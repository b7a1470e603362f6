import { readFileSync } from 'node:fs'
import { KubeCache, KubeClient } from '@freshread/client'
import type { KubeServer } from '@freshread/mock-server'
import { explore } from '@freshread/mock-server/explore'
import { expect, test } from 'vitest'
import { websiteController } from './website-controller.ts'

const read = (file: string) => readFileSync(new URL(file, import.meta.url), 'utf8')

async function missingListings(server: KubeServer): Promise<number> {
  const listings = (await server.dump('configmaps')).filter(({ metadata }) => metadata.name?.startsWith('website.'))
  return (await server.dump('websites')).length - listings.length
}

test('a Website gets a listing that never outlives it, whatever fails', { timeout: 120_000 }, async () => {
  await explore({
    async setup(server) {
      await server.load(read('website.yaml'))
      await server.load(read('sample.yaml'))
    },
    async run({ fetch, signal }) {
      const cache = new KubeCache()
      const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch })
      await websiteController(kube, cache).run({ signal })
      await cache.close()
    },
    others: {
      'a user deletes the Website': (server) =>
        server.fetch('/apis/example.com/v1/namespaces/default/websites/docs', { method: 'DELETE' }),
    },
    always: async (server) => expect(await missingListings(server)).toBeGreaterThanOrEqual(0),
    eventually: async (server) => expect(await missingListings(server)).toBe(0),
    hotLoopLimit: 100, // fails a reconcile that keeps triggering itself
    schedules: { limit: 40 }, // omit for a thorough search
  })
})
