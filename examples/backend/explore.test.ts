import { setTimeout as sleep } from 'node:timers/promises'
import { makeKubeConfig } from '@freshread/client/client-node'
import { explore } from '@freshread/mock-server/explore'
import { expect, test } from 'vitest'
import { createApps } from './apps.ts'
import { createHandlers } from './handlers.ts'

const start = (fetch: typeof globalThis.fetch) => createHandlers(createApps(makeKubeConfig(fetch)))

test('the later of two actions wins', { timeout: 60_000 }, async () => {
  await explore({
    setup: (server) => start(server.fetch).deploy('shop', { image: 'shop:1', volumes: [] }),
    async run({ fetch, call }) {
      if (call > 0) return // repeating the actions would repair a wrong result
      const backend = start(fetch)
      const first = () => backend.deploy('shop', { image: 'shop:2', volumes: [] })
      const second = () => backend.deploy('shop', { image: 'shop:3', volumes: [] })
      await Promise.all([first(), sleep(500).then(second)]) // a retry waits for a second
    },
    async eventually(server) {
      const spec = { template: { spec: { containers: [{ image: 'shop:3' }] } } }
      expect(await server.dump('deployments')).toMatchObject([{ spec }])
    },
    schedules: { faults: ['notYet'] }, // a 429 or 504 for each read in turn
  })
})
