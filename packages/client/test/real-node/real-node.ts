// A real kube-apiserver, its controllers and the oracle's stand-in node. The files that use them share their ports.
//   pnpm oracle build --node --controllers && pnpm suite real-node
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe } from 'vitest'
import { FreshReadSession, type KubeClient, type ResourceClient, waitForCondition } from '../../src/index.ts'
import type { Job, Pod } from '../../src/types.ts'
import { StandInNode } from '../../../../test/support/real-server/stand-in-node.ts'
import { connect } from '../../src/node.ts'
import { shell } from '../support/clusters/simulated-cluster.ts'

interface RealCluster {
  node: StandInNode
  /** A test fails unless it removes the warnings that it expects. */
  warnings: string[]
  kube: () => KubeClient
  pods: () => ResourceClient<Pod>
  jobs: () => ResourceClient<Job>
  startPod: (script: string, fields?: object) => Promise<string>
  restartKubelet: (downMs: number) => Promise<void>
}

export const specOf = (
  script: string,
  fields: object = {},
  restartPolicy = 'Never',
): { restartPolicy: string; containers: ReturnType<typeof shell>[] } => ({
  restartPolicy,
  containers: [shell('c', script, fields)],
})

/** Defines the tests twice: for a node before Kubernetes 1.36, and for a newer node that supports WebSockets. */
export function describeRealNode(defineTests: (cluster: RealCluster) => void): void {
  describe.runIf(process.env['FRESHREAD_REAL_NODE']).each([
    ['before 1.36', false],
    ['from 1.36', true],
  ])('with a node %s', { timeout: 180_000 }, (_, webSockets) => {
    defineTests(useCluster(webSockets))
  })
}

function useCluster(webSockets: boolean): RealCluster {
  const node = new StandInNode({ webSockets, controllers: true })
  const warnings: string[] = []
  let kube: KubeClient
  const pods = () => kube.resource('v1', 'pods', { namespace: 'default' })
  const jobs = () => kube.resource('batch/v1', 'jobs', { namespace: 'default' })

  async function startPod(script: string, fields = {}) {
    const { metadata } = await pods().create({ metadata: { generateName: 'p-' }, spec: specOf(script, fields) })
    await waitForCondition(pods(), metadata!.name!, 'Ready')
    return metadata!.name!
  }

  async function restartKubelet(downMs: number) {
    await node.killKubelet()
    await sleep(downMs)
    await node.startKubelet()
  }

  beforeAll(async () => {
    await node.start()
    kube = connect({
      kubeconfig: node.kubeconfig,
      session: new FreshReadSession({ warn: (text) => warnings.push(text) }),
    })
  }, 180_000)
  afterEach(async () => {
    await node.setFaults({})
    if (warnings.length > 0) throw new Error(warnings.splice(0).join('\n'))
  })
  afterAll(() => node.stop().finally(() => kube?.close()), 60_000)

  return { node, warnings, kube: () => kube, pods, jobs, startPod, restartKubelet }
}
