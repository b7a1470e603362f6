import { expect, it, onTestFinished } from 'vitest'
import { BASE } from '../../../test/support/clusters/cluster.ts'
import { configMap, deployment, job } from '../../../test/support/manifests.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { KubeClient, waitForManifests } from '../../index.ts'

it('resolves if the watch reports readiness before an older GET returns', async () => {
  const { kube, server, clock, run } = await startSimulatedCluster()
  const applied = await run(
    kube.apply(
      ['a', 'b'].map((name) => deployment(name, 'web', { minReadySeconds: 2 })),
      { fieldManager: 'test' },
    ),
  )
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

async function waitWithRole(count: number, allowsNames: boolean) {
  const cluster = await startSimulatedCluster()
  const { kube, run, warnings } = cluster
  const applied = await run(
    kube.apply(
      Array.from({ length: count }, (_, at) => job(`j${at}`, 'sleep 3')),
      { fieldManager: 'test' },
    ),
  )
  cluster.intercept = (url) =>
    url.includes('/jobs?') && !(allowsNames && url.includes('metadata.name')) ? statusResponse(403) : undefined
  return { warnings, wait: (timeoutMs = 10_000) => run(waitForManifests(kube, applied, { timeoutMs })) }
}

it.each([2, 16])('watches %i objects by name after a 403 [slow]', async (count) => {
  const { wait, warnings } = await waitWithRole(count, true)
  await expect(wait(1000)).rejects.not.toHaveProperty('cause.code', 403)
  expect(await wait()).toHaveLength(count)
  expect(warnings).toEqual([])
})

it.each([
  [17, true],
  [3, false],
])('reports the 403 once if %i objects cannot be watched by name [slow]', async (count, allowsNames) => {
  const { wait, warnings } = await waitWithRole(count, allowsNames)
  await expect(wait()).rejects.toMatchObject({ name: 'TimeoutError', cause: { code: 403 } })
  expect(warnings).toEqual([expect.stringContaining('keeps retrying')])
})

it('says that a missing object with a uid was deleted', async () => {
  const { kube, clock, run } = await startSimulatedCluster()
  const [short, map] = await run(
    kube.apply([job('a', 'true', { ttlSecondsAfterFinished: 0 }), configMap('a')], { fieldManager: 'test' }),
  )
  await kube.resource('v1', 'configmaps', { namespace: 'default' }).delete('a')
  await clock.step(5000)
  await expect(run(waitForManifests(kube, short!))).rejects.toMatchObject({
    code: 404,
    message: expect.stringMatching(/not found\. It was deleted .*ttlSecondsAfterFinished: 0/),
  })
  await expect(run(waitForManifests(kube, map!))).rejects.toThrow(/It was deleted before the wait could read it$/)
})
