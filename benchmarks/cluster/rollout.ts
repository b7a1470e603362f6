// One measurement, in a process of its own: rollout.ts SIMULATOR REPLICAS NODES. Prints a Measurement as JSON.
import { setTimeout as sleep } from 'node:timers/promises'
import type * as Webernetes from '@ngrok/webernetes'

export interface Measurement {
  readonly cpuSeconds: number
  readonly peakMegabytes: number
}

interface Deployment {
  readonly status?: { readonly readyReplicas?: number }
}

const POLL_MS = 50

const [simulator = '', ...sizes] = process.argv.slice(2)
const [replicas = 3, nodes = 3] = sizes.map(Number)
const labels = { app: 'web' }
const deployment = {
  apiVersion: 'apps/v1' as const,
  kind: 'Deployment' as const,
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web:1' }] } },
  },
}

/** Each starts a cluster, creates the Deployment and returns a function that reads it. */
const simulators: Record<string, () => Promise<() => Promise<Deployment>>> = {
  async freshread() {
    const { createKubeServer } = await import('@freshread/mock-server')
    const kube = createKubeServer({ cluster: { nodes } })
    await kube.load(deployment)
    return async () => {
      // Wait until the cluster has settled, so that the measurement includes the writing of Events.
      await kube.cluster.settled({ timeoutMs: Infinity })
      return (await kube.dump('deployments.apps'))[0] as Deployment
    }
  },
  async webernetes() {
    const { BaseImage, Cluster } = (await import(process.env['WEBERNETES_BUNDLE']!)) as typeof Webernetes
    const cluster = new Cluster({ nodes })
    cluster.registerImage(
      class extends BaseImage {
        static readonly imageName = 'web'
        static readonly imageVersion = '1'
        readonly defaultCommand = ['serve']
        exec(context: { waitUntilKilled(): Promise<number> }): Promise<number> {
          return context.waitUntilKilled()
        }
      },
    )
    await cluster.init()
    await cluster.apply([deployment])
    return () => cluster.api.appsv1.readNamespacedDeployment(deployment.metadata)
  },
}

const before = process.cpuUsage()
const read = await simulators[simulator]!()
while ((await read()).status?.readyReplicas !== replicas) await sleep(POLL_MS)
const { user, system } = process.cpuUsage(before)
const measurement: Measurement = {
  cpuSeconds: (user + system) / 1e6,
  peakMegabytes: process.resourceUsage().maxRSS / 1024,
}
process.stdout.write(`${JSON.stringify(measurement)}\n`, () => process.exit())
