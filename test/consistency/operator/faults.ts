import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Checker } from './checker.ts'
import type { Cluster } from './cluster.ts'
import { GUIDE } from './guide.ts'
import type { Pod } from './pod.ts'
import type { Replicas } from './replicas.ts'
import { exists } from './users.ts'

interface Scene {
  readonly cluster: Cluster
  readonly checker: Checker
  readonly replicas: Replicas
  /** The pods to disrupt: one per operator, preferably a Lease holder. */
  readonly victims: readonly Pod[]
}

/** Resolves once the fault is over. */
export type Fault = (scene: Scene) => Promise<void>

/** The outage lasts longer than a failover, so the operator must report it through a probe or an exit code. */
const OUTAGE_MS = 40_000

const kill =
  (signal: NodeJS.Signals): Fault =>
  async ({ victims }) => {
    for (const pod of victims) pod.kill(signal)
  }

const pause =
  (ms: number): Fault =>
  async ({ victims, checker }) => {
    for (const pod of victims) pod.kill('SIGSTOP')
    await sleep(ms)
    for (const pod of victims) {
      checker.onPause(pod.name)
      pod.kill('SIGCONT')
    }
  }

const revoke =
  (resource: string, name: string, namespace = ''): Fault =>
  async ({ cluster }) => {
    await cluster.admin.resource('rbac.authorization.k8s.io/v1', resource).in(namespace).delete(name)
    await sleep(OUTAGE_MS)
    await cluster.install(join(GUIDE, 'rbac.yaml'))
  }

export const FAULTS: Readonly<Record<string, Fault>> = {
  SIGKILL: kill('SIGKILL'),
  SIGTERM: kill('SIGTERM'),
  'SIGSTOP for 5 s': pause(5000),
  'SIGSTOP for 25 s': pause(25_000),
  'API server restart': ({ cluster }) => cluster.server.restart(),
  'revoked ClusterRole': revoke('clusterrolebindings', 'website-controller'),
  'revoked Leases': revoke('rolebindings', 'website-election', 'ops'),

  async 'silent connections'({ victims }) {
    for (const { relay } of victims) void relay.dropTraffic()
    await sleep(10_000)
  },

  async 'partition for 20 s'({ victims }) {
    for (const { relay } of victims) {
      relay.isPartitioned = true
      void relay.dropTraffic()
    }
    await sleep(20_000)
    for (const { relay } of victims) relay.isPartitioned = false
  },

  // The new leader takes over before its watches have delivered the old leader's last writes.
  async 'SIGTERM under 6 s of lag'(scene) {
    await scene.cluster.server.control('lag', { ms: '6000' })
    // Wait for twice the lag. After 6 s, the leader receives changes again and starts to write. After another 6 s,
    // there is a full backlog of its writes that no watch has delivered.
    await sleep(13_000)
    await kill('SIGTERM')(scene)
    await sleep(8000)
    await scene.cluster.server.control('lag', { ms: '0' })
  },

  async 'reinstalled CRD'({ cluster }) {
    const crds = cluster.admin.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
    await crds.delete('websites.example.com')
    // The CRD is removed only after the operator has finalized every Website.
    const limits = { consistent: true, signal: AbortSignal.timeout(120_000) }
    while (await exists(crds.get('websites.example.com', limits))) await sleep(500)
    await sleep(15_000)
    await cluster.install(join(GUIDE, 'website.yaml'))
  },
}
