import { createKubeServer, FakeClock } from '@freshread/mock-server'
import { afterAll, afterEach, expect, test } from 'vitest'
import { FreshReadSession, KubeClient } from '../../packages/client/src/index.ts'
import { readRecording } from './recordings.ts'
import { NODES, runScenario } from './scenario.ts'
import { scenarios } from './scenarios/index.ts'

const clock = new FakeClock()
const kube = createKubeServer({ clock, cluster: { nodes: NODES } })
afterEach(() => kube.reset())
afterAll(() => kube.close())

async function settle(_namespace: string, seconds: number) {
  await kube.cluster.settled()
  // At least one second, so that objects of successive steps differ in age as they did in the recording.
  for (let elapsed = 0; elapsed <= seconds; elapsed++) {
    await clock.step(1000)
    await kube.cluster.settled()
  }
}

test.each(Object.entries(scenarios))('%s matches the real control plane', async (name, scenario) => {
  const session = new FreshReadSession({ clock, plainReads: 'keep', warn: () => {} })
  const client = new KubeClient({ baseURL: 'https://cluster.test', fetch: kube.fetch, session })
  expect(await runScenario({ client, settle }, name, scenario)).toEqual(readRecording(name))
})
