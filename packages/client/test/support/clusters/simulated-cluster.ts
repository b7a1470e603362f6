import { FakeClock } from '@freshread/core/testing'
import { type Images, type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { FreshReadSession, KubeClient, type ResourceClient } from '../../../src/index.ts'
import { BASE, settle } from './cluster.ts'

interface SimulatedCluster {
  clock: FakeClock
  server: KubeServer
  kube: KubeClient
  warnings: string[]
  pods: ResourceClient
  jobs: ResourceClient
  deployments: ResourceClient
  intercept(url: string): Response | undefined
  run<T>(promise: Promise<T>): Promise<T>
  /** Creates the Job "a". */
  createJob(pod: object, spec?: object): Promise<unknown>
  createWorkload(plural: string, container: object, spec?: object, name?: string): Promise<ResourceClient>
  podNames(): Promise<string[]>
}

export const shell = (
  name: string,
  script: string,
  fields: object = {},
): { name: string; image: string; command: string[] } => ({
  name,
  image: 'busybox',
  command: ['sh', '-c', script],
  ...fields,
})

/** A simulated cluster on a fake clock, for one test. `intercept` can respond in place of the server. */
export async function startSimulatedCluster(images: Images = {}): Promise<SimulatedCluster> {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, cluster: { images } })
  const warnings: string[] = []
  const session = new FreshReadSession({ clock, random: () => 0.5, warn: (message) => warnings.push(message) })
  const fetch = async (url: string, init: RequestInit) => cluster.intercept(url) ?? server.fetch(url, init)
  const kube = new KubeClient({ baseURL: BASE, fetch, session })
  onTestFinished(() => kube.close().then(() => server.close()))
  const inDefault = { namespace: 'default' }
  const cluster: SimulatedCluster = {
    clock,
    server,
    kube,
    warnings,
    intercept: (_url: string): Response | undefined => undefined,
    run: <T>(promise: Promise<T>) => settle(clock, promise),
    pods: kube.resource('v1', 'pods', inDefault),
    jobs: kube.resource('batch/v1', 'jobs', inDefault),
    deployments: kube.resource('apps/v1', 'deployments', inDefault),
    createJob: (pod: object, spec: object = {}) =>
      cluster.jobs.create({
        metadata: { name: 'a' },
        spec: { backoffLimit: 0, ...spec, template: { spec: { restartPolicy: 'Never', ...pod } } },
      } as never),
    async createWorkload(plural: string, container: object, spec: object = {}, name = 'a') {
      const labels = { app: 'a' }
      const resource = kube.resource<object>('apps/v1', plural, inDefault)
      const template = { metadata: { labels }, spec: { containers: [container] } }
      await resource.create({
        metadata: { name },
        spec: { selector: { matchLabels: labels }, template, ...spec },
      } as never)
      await server.cluster.settled()
      return resource
    },
    podNames: async () => (await cluster.pods.list().all()).items.map(({ metadata }) => metadata!.name!),
  }
  await server.cluster.settled()
  return cluster
}
