import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { writeRecording } from '../cluster/recordings.ts'
import { COMPARED, NODES, runScenario, scenarioOf, type Target } from '../cluster/scenario.ts'
import { isExclusive, scenarios } from '../cluster/scenarios/index.ts'
import { systemClock } from '../../../packages/core/src/lib/system-clock.ts'
import { addOns } from '../../../packages/mock-server/src/cluster/bootstrap/add-ons.ts'
import { volumeProvisioner } from '../../../packages/mock-server/src/cluster/controllers/volumes/provisioner.ts'
import { Delays } from '../../../packages/mock-server/src/cluster/delays.ts'
import type { ClusterContext } from '../../../packages/mock-server/src/cluster/framework/component.ts'
import { ComponentManager } from '../../../packages/mock-server/src/cluster/framework/manager.ts'
import type { ApiObject, Node } from '../../../packages/mock-server/src/cluster/framework/objects.ts'
import { Kubelet } from '../../../packages/mock-server/src/cluster/kubelet/kubelet.ts'
import { registerNodes } from '../../../packages/mock-server/src/cluster/nodes/register-nodes.ts'
import { startControllers, stopControllers } from '../../support/real-server/controllers.ts'
import { runFolder } from '../../support/real-server/files.ts'
import { defaultPort, RealServer } from '../../support/real-server/real-server.ts'

const CONCURRENCY = 20
/** A namespace has settled after this long without a change. Upstream's controllers batch for up to a second. */
const QUIET_MS = 5000
const STARTUP_SECONDS = 120
/**
 * Extends the nodes' grace period, because our kubelet renews no Lease. Raises the rate limit, because the default
 * would pause scenarios for longer than `QUIET_MS`.
 */
const MANAGER_FLAGS = ['--node-monitor-grace-period=24h', '--kube-api-qps=500', '--kube-api-burst=500']

/** Records the scenarios whose names start with one of `prefixes`, or all of them, on one real control plane. */
export async function recordCluster(prefixes: readonly string[]): Promise<void> {
  const names = selectScenarios(prefixes)
  const server = new RealServer({ admissionPlugins: { ServiceAccount: true } })
  const folder = join(runFolder(defaultPort), 'controllers')
  const manager = new ComponentManager({ baseURL: server.base, fetch, clock: systemClock }, { nodes: NODES })
  for (const component of [registerNodes, addOns, volumeProvisioner]) manager.add<unknown>('kubelet', component)
  manager.add('kubelet', (context) => new Kubelet(context, new Delays(context)))
  const target = manager.add('recorder', realTarget)
  try {
    await server.start()
    await manager.start()
    await startControllers(server.base, folder, MANAGER_FLAGS)
    await waitForControllers(target, folder)
    const shared = names.filter((name) => !isExclusive(name)).values()
    await Promise.all(Array.from({ length: CONCURRENCY }, () => recordEach(target, shared)))
    await recordEach(target, names.filter(isExclusive))
  } finally {
    manager.stop()
    await stopControllers(folder)
    await server.stop()
  }
}

function selectScenarios(prefixes: readonly string[]): string[] {
  const all = Object.keys(scenarios)
  const unknown = prefixes.find((prefix) => !all.some((name) => name.startsWith(prefix)))
  if (unknown) throw new Error(`No scenario starts with "${unknown}"; see test/conformance/cluster/scenarios`)
  return all.filter((name) => prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix)))
}

async function recordEach(target: Target, names: Iterable<string>): Promise<void> {
  for (const name of names) {
    try {
      writeRecording(name, await runScenario(target, name, scenarios[name]!))
      console.log(`Recorded ${name}`)
    } catch (error) {
      console.error(`Failed to record ${name}: ${String(error)}`)
      process.exitCode = 1
    }
  }
}

/** Waits until kube-controller-manager has started, which shows when it removes the nodes' not-ready taint. */
async function waitForControllers({ client }: Target, folder: string): Promise<void> {
  for (let seconds = 0; seconds < STARTUP_SECONDS; seconds++) {
    const { items } = await client.resource<Node>('v1', 'nodes', { namespace: '' }).list().all()
    if (!items.some(({ spec }) => spec.taints?.some(({ key }) => key === 'node.kubernetes.io/not-ready'))) return
    await sleep(1000)
  }
  throw new Error(`kube-controller-manager did not start within ${STARTUP_SECONDS} s; see the logs in ${folder}`)
}

function realTarget({ client, informers }: ClusterContext): Target {
  const changedAt = new Map<string, number>()
  const onChange = (object: ApiObject): void => void changedAt.set(scenarioOf(object), Date.now())
  for (const resource of COMPARED)
    informers.builtIn(resource).on('add', onChange).on('update', onChange).on('delete', onChange)
  return {
    client,
    async settle(namespace, seconds) {
      await sleep(Math.max(QUIET_MS, seconds * 1000))
      while (Date.now() - (changedAt.get(namespace) ?? 0) < QUIET_MS) await sleep(200)
    },
  }
}
