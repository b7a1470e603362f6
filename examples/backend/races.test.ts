// The test of explore.test.ts for more pairs of actions. Each pair passes with the lock, and fails without it.
import { setTimeout as sleep } from 'node:timers/promises'
import { makeKubeConfig } from '@freshread/client/client-node'
import { type Exploration, explore } from '@freshread/mock-server/explore'
import { describe, expect, test } from 'vitest'
import { type Apps, createApps } from './apps.ts'
import { createHandlers } from './handlers.ts'
import { liveClaims } from './live-claims.ts'

type Action = (apps: Apps) => Promise<void>

interface Race {
  readonly title: string
  readonly actions: readonly [first: Action, second: Action]
  readonly deployments: readonly object[]
  readonly claims: readonly string[]
}

const deploy =
  (image: string, ...volumes: string[]): Action =>
  (apps) =>
    apps.deploy('shop', { image, volumes })
const stop: Action = (apps) => apps.stop('shop')
const remove: Action = (apps) => apps.delete('shop')
const running = (image: string, replicas = 1): object => ({
  spec: { replicas, template: { spec: { containers: [{ image }] } } },
})

const RACES: readonly Race[] = [
  { title: 'two deploys', actions: [deploy('v2'), deploy('v3')], deployments: [running('v3')], claims: [] },
  {
    title: 'a deploy, and one that adds a volume',
    actions: [deploy('v2'), deploy('v2', 'uploads')],
    deployments: [running('v2')],
    claims: ['shop.uploads'],
  },
  { title: 'a deploy and a stop', actions: [deploy('v2'), stop], deployments: [running('v2', 0)], claims: [] },
  { title: 'a deploy and a delete', actions: [deploy('v2'), remove], deployments: [], claims: [] },
  { title: 'a stop and a deploy', actions: [stop, deploy('v2')], deployments: [running('v2')], claims: [] },
  { title: 'a delete and a deploy', actions: [remove, deploy('v2')], deployments: [running('v2')], claims: [] },
]

function overlap({ actions: [first, second], ...expected }: Race, wrap: (apps: Apps) => Apps): Promise<Exploration> {
  return explore({
    setup: (server) => deploy('v1')(createApps(makeKubeConfig(server.fetch))),
    async run({ fetch, call }) {
      if (call > 0) return
      const backend = wrap(createApps(makeKubeConfig(fetch)))
      await Promise.all([first(backend), sleep(500).then(() => second(backend))])
    },
    async eventually(server) {
      expect(await server.dump('deployments')).toMatchObject(expected.deployments)
      expect(await liveClaims(server)).toEqual(expected.claims)
    },
    schedules: { faults: ['notYet'], limit: 10 },
  })
}

describe.each(RACES)('$title', { timeout: 60_000 }, (race) => {
  test('pass with the lock', async () => {
    expect(await overlap(race, createHandlers)).toMatchObject({ unmet: [] })
  })

  test('fail without it, after one 429', async () => {
    await expect(overlap(race, (apps) => apps)).rejects.toThrow(
      /`eventually` check failed under the schedule '\d notYet'/,
    )
  })
})
