import { expect, it, onTestFinished } from 'vitest'
import { BASE } from '../../../test/cluster.ts'
import { deployment } from '../../../test/manifests.ts'
import { track } from '../../../test/manual-server.ts'
import { startSimulatedCluster } from '../../../test/simulated-cluster.ts'
import { KubeClient, waitForManifests } from '../../index.ts'

it('resolves if the watch reports readiness before an older GET returns', async () => {
  const { kube, server, clock, run } = await startSimulatedCluster()
  const applied = await run(kube.apply(['a', 'b'].map((name) => deployment(name, 'web', { minReadySeconds: 2 }))))
  let release!: () => void
  const released = new Promise<void>((resolve) => (release = resolve))
  const fetch = async (url: string, init: RequestInit) => {
    const response = await server.fetch(url, init)
    if (url.includes('/deployments/b')) await released
    return response
  }
  const delayed = new KubeClient({ baseURL: BASE, fetch, session: kube.session })
  onTestFinished(() => delayed.close())
  const wait = track(waitForManifests(delayed, applied))
  await clock.step(8000)
  expect(wait.state).toBe('pending')
  release()
  await clock.step(1000)
  expect(wait.state).toBe('resolved')
})
