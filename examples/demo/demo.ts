// Compares plain axios with axios that has a session. In each scene, both send the same requests.
import { readFileSync } from 'node:fs'
import { parseManifests } from '@freshread/client/yaml'
import type { Clock } from '@freshread/core'
import { createKubeServer } from '@freshread/mock-server'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { AppsV1Api, CoreV1Api, KubeConfig, type V1Deployment, type V1Pod } from '@kubernetes/client-node'
import { showBurst } from './burst.ts'
import { showCachedRead } from './cached-read.ts'
import { showManyUsers } from './many-users.ts'
import { showRestart } from './restart.ts'
import type { Stage } from './scene.ts'
import { showStall } from './stall.ts'
import { showSteadyLag } from './steady-lag.ts'
import type { Timeline } from './timeline.ts'
import { showTwoSaves } from './two-saves.ts'

const CLUSTER = 'https://shop.cluster'
const STRICT_CLUSTER = 'https://strict.cluster'

const manifest = <T extends object>(file: string): T[] =>
  parseManifests<T>(readFileSync(new URL(`manifests/${file}`, import.meta.url)))

/** Runs the demo and prints it to a timeline. */
export async function runDemo(clock: Clock, timeline: Timeline): Promise<void> {
  const strict = createKubeServer({ clock, featureGates: { ConsistentListFromCacheSkipTimeoutFallback: true } })
  const server = await setupKubeServer({
    clock,
    baseUrl: CLUSTER,
    clusters: [{ server: strict, baseUrl: STRICT_CLUSTER }],
    onUnhandledRequest: 'error',
  })
  const stage: Stage = { control: server.control, baseURL: CLUSTER, clock, timeline }

  timeline.heading('Two mock clusters behind MSW')
  for (const url of [CLUSTER, STRICT_CLUSTER])
    await timeline.ask('client-node', `POST a Deployment and its Pods to ${url}`, () => createShop(url), String)

  await showStall(stage)
  await showManyUsers(stage)
  await showSteadyLag({ ...stage, control: strict.control, baseURL: STRICT_CLUSTER })
  await showBurst(stage)
  await showTwoSaves(stage)
  await showRestart(stage)
  await showCachedRead(stage)
  timeline.summarize()
  await server.close()
  await strict.close()
}

async function createShop(server: string): Promise<string> {
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'demo', server, skipTLSVerify: true }, { name: 'admin' })
  const [apps, core] = [config.makeApiClient(AppsV1Api), config.makeApiClient(CoreV1Api)]
  const namespace = 'shop'
  await core.createNamespace({ body: { metadata: { name: namespace } } })
  const created: (V1Deployment | V1Pod)[] = []
  for (const body of manifest<V1Deployment>('deployment.yaml'))
    created.push(await apps.createNamespacedDeployment({ namespace, body }))
  for (const body of manifest<V1Pod>('pods.yaml')) created.push(await core.createNamespacedPod({ namespace, body }))
  return `created ${created.map(({ metadata }) => metadata?.name).join(', ')}`
}
