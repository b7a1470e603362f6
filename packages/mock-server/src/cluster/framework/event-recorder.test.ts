import { expect, test } from 'vitest'
import { startCluster } from '../../../test/cluster.ts'
import { EventBroadcaster } from './event-recorder.ts'

test('counts repeated Events, drops a flood, and recreates a deleted Event', async () => {
  const { api, client, clock, list } = await startCluster(false, { controllers: ['garbagecollector'] })
  const object = await api('configmaps').create({ metadata: { name: 'x'.repeat(253) } })
  const writes: Promise<unknown>[] = []
  const recorder = new EventBroadcaster(clock, (write) => writes.push(write)).recorder(client, { component: 'test' })
  const events = () => Promise.all(writes).then(() => list('events'))
  for (let i = 0; i < 30; i++) recorder.warning(object, 'BackOff', 'again')
  recorder.normal(object, 'Started', 'once')
  expect(await events()).toMatchObject([
    { reason: 'BackOff', count: 25 },
    { reason: 'Started', count: 1 },
  ])
  await client.resource('v1', 'events', { namespace: 'default' }).deleteCollection()
  await clock.step(300_000)
  recorder.warning(object, 'BackOff', 'again')
  expect(await events()).toMatchObject([{ reason: 'BackOff', count: 26 }])
})
