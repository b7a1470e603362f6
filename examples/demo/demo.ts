// Stalls a watch cache and compares the results of clients with and without a session.
import { readFileSync } from 'node:fs'
import { FreshReadSession } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { makeApi } from '@freshread/client/client-node'
import { parseManifests } from '@freshread/client/yaml'
import { delay, type Clock } from '@freshread/core'
import { createKubeServer } from '@freshread/mock-server'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { AppsV1Api, CoreV1Api, KubeConfig, type V1Deployment, type V1Pod } from '@kubernetes/client-node'
import axios, { AxiosError } from 'axios'
import { showBurst } from './burst.ts'
import { showCachedRead } from './cached-read.ts'
import { showManyUsers } from './many-users.ts'
import { showRestart } from './restart.ts'
import type { Timeline } from './timeline.ts'

const CLUSTER = 'https://shop.cluster'
const STRICT_CLUSTER = 'https://strict.cluster'
const DEPLOYMENT = '/apis/apps/v1/namespaces/shop/deployments/checkout'
const PODS = '/api/v1/namespaces/shop/pods'

const manifest = <T extends object>(file: string): T[] =>
  parseManifests<T>(readFileSync(new URL(`manifests/${file}`, import.meta.url)))

/** Rethrows an axios error as a one-line summary. */
function throwSummary(error: unknown): never {
  if (!(error instanceof AxiosError) || error.response === undefined) throw error
  const { status, headers, data } = error.response
  const retryAfter = headers['retry-after'] === undefined ? '' : ` (Retry-After: ${String(headers['retry-after'])})`
  throw new Error(`${status} ${(data as { message?: string }).message ?? ''}${retryAfter}`)
}

const image = (deployment: V1Deployment): string =>
  deployment.spec?.template.spec?.containers[0]?.image?.split('/').at(-1) ?? '?'
const version = (object: V1Deployment | V1Pod): string => object.metadata?.resourceVersion ?? '?'

function kubeConfig(server: string): KubeConfig {
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'demo', server, skipTLSVerify: true }, { name: 'admin' })
  return config
}

/** Runs the demo and prints it to a timeline. */
export async function runDemo(clock: Clock, timeline: Timeline): Promise<void> {
  const strict = createKubeServer({ clock, featureGates: { ConsistentListFromCacheSkipTimeoutFallback: true } })
  const server = await setupKubeServer({
    clock,
    baseUrl: CLUSTER,
    clusters: [{ server: strict, baseUrl: STRICT_CLUSTER }],
    onUnhandledRequest: 'error',
  })

  timeline.heading('A Deployment and three Pods, written with @kubernetes/client-node and with axios')
  const apps = kubeConfig(CLUSTER).makeApiClient(AppsV1Api)
  const core = kubeConfig(CLUSTER).makeApiClient(CoreV1Api)
  const plain = axios.create({ baseURL: CLUSTER })
  await core.createNamespace({ body: { metadata: { name: 'shop' } } })
  const [deployment] = manifest<V1Deployment>('deployment.yaml')
  await timeline.ask(
    'client-node',
    'POST deployment checkout',
    () => apps.createNamespacedDeployment({ namespace: 'shop', body: deployment! }),
    (created) => `created with image ${image(created)}, resourceVersion ${version(created)}`,
  )
  for (const pod of manifest<V1Pod>('pods.yaml')) {
    await timeline.ask(
      'axios',
      `POST pod ${pod.metadata?.name}`,
      () => plain.post<V1Pod>(PODS, pod),
      ({ data }) => `created, resourceVersion ${version(data)}, QoS ${data.status?.qosClass}`,
    )
  }

  timeline.heading('The watch cache stalls. A new image is rolled out.')
  server.control.freeze()
  timeline.event('control', 'freeze: the watch caches stop receiving events')
  const session = new FreshReadSession({ clock })
  session.on('wait', ({ reason, delayMs, attempt }) =>
    timeline.note(`FreshRead: attempt ${attempt} failed (${reason}), retrying in ${Math.round(delayMs)} ms`),
  )

  const fresh = axios.create({ baseURL: CLUSTER })
  attachFreshRead(fresh, session)
  const patched = await timeline.ask(
    'FreshRead',
    'PATCH deployment checkout: image 1.9.0',
    () =>
      fresh.patch<V1Deployment>(
        DEPLOYMENT,
        {
          spec: {
            template: { spec: { containers: [{ name: 'checkout', image: 'registry.example/shop/checkout:1.9.0' }] } },
          },
        },
        { headers: { 'content-type': 'application/strategic-merge-patch+json' } },
      ),
    ({ data }) => `stored as resourceVersion ${version(data)}`,
  )
  const written = version(patched!.data)

  timeline.heading('Three reads of the updated Deployment')
  await timeline.ask(
    'axios',
    'GET ?resourceVersion=0 (any cached version)',
    () => plain.get<V1Deployment>(DEPLOYMENT, { params: { resourceVersion: '0' } }),
    ({ data }) => `image ${image(data)}, resourceVersion ${version(data)}: stale`,
  )
  const thaw = delay(clock, 4300).then(() => {
    server.control.thaw()
    timeline.event('control', 'thaw: the cache catches up')
  })
  await Promise.all([
    timeline.ask(
      'axios',
      `GET ?resourceVersion=${written} (pinned, plain client)`,
      () => plain.get<V1Deployment>(DEPLOYMENT, { params: { resourceVersion: written } }).catch(throwSummary),
      ({ data }) => `image ${image(data)}`,
    ),
    timeline.ask(
      'FreshRead',
      'GET (pinned by the session)',
      () => fresh.get<V1Deployment>(DEPLOYMENT).catch(throwSummary),
      ({ data }) => `image ${image(data)}, resourceVersion ${version(data)}: its own write`,
    ),
    thaw,
  ])

  timeline.heading('A cluster that returns 429 instead of reading etcd: ConsistentListFromCacheSkipTimeoutFallback')
  const strictSession = new FreshReadSession({ clock })
  strictSession.on('wait', ({ reason, delayMs, attempt }) =>
    timeline.note(`FreshRead: attempt ${attempt} failed (${reason}), retrying in ${Math.round(delayMs)} ms`),
  )
  strictSession.on('retry', ({ url }) => timeline.note(`FreshRead: LIST pods${new URL(url).search}`))
  const strictPods = makeApi(kubeConfig(STRICT_CLUSTER), CoreV1Api, strictSession)
  const strictPlain = axios.create({ baseURL: STRICT_CLUSTER })
  await strictPlain.post('/api/v1/namespaces', { metadata: { name: 'shop' } })
  strict.control.lag(4000)
  timeline.event('control', 'lag: the caches stay 4 s behind, and another client writes twice a second')
  await strictPlain.post(PODS, manifest<V1Pod>('pods.yaml')[0])
  const lists = Promise.all([
    timeline.ask(
      'axios',
      'LIST pods (consistent, plain client)',
      () => strictPlain.get<{ items: V1Pod[] }>(PODS).catch(throwSummary),
      ({ data }) => `${data.items.length} pod`,
    ),
    timeline.ask(
      'FreshRead',
      'LIST pods (consistent, client-node)',
      () => strictPods.listNamespacedPod({ namespace: 'shop' }),
      (list) =>
        `${list.items.map((pod) => pod.metadata?.name).join(', ')}, resourceVersion ${list.metadata?.resourceVersion}`,
    ),
  ])
  while (!(await Promise.race([lists, delay(clock, 500)])))
    await strictPlain.post('/api/v1/namespaces/shop/secrets', { metadata: { generateName: 'token-' } })

  timeline.heading('Server metrics and session statistics')
  for (const [name, url, { sent, pinned, waitedMs }] of [
    ['shop', CLUSTER, session.stats()],
    ['strict', STRICT_CLUSTER, strictSession.stats()],
  ] as const) {
    const { data } = await plain.get<string>(`${url}/metrics`)
    for (const line of data.split('\n')) {
      if (/^apiserver_watch_cache_(read_wait_seconds_(count|sum)|consistent_read_total)\{/.test(line))
        timeline.line(`  ${name.padEnd(7)} ${line}`)
    }
    timeline.line(
      `  ${name.padEnd(7)} session: ${sent} requests, ${pinned} pinned, ${Math.round(waitedMs)} ms of backoff`,
    )
  }
  await showManyUsers(server, CLUSTER, clock, timeline)
  await showBurst(server, CLUSTER, clock, timeline)
  await showRestart(server, CLUSTER, clock, timeline)
  await showCachedRead(server, CLUSTER, clock, timeline)
  await server.close()
  await strict.close()
}
