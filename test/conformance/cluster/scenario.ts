import type { KubeClient, KubeObject, ResourceClient } from '../../../packages/client/src/index.ts'
import { API_VERSIONS } from '../../../packages/mock-server/src/cluster/framework/resources.ts'
import type { NodeOptions } from '../../../packages/mock-server/src/cluster/options.ts'
import { normalize, type Snapshot } from './normalize.ts'

/** Only node-1 accepts pods without a toleration, so that placement does not depend on the scheduler's scoring. */
export const NODES: readonly NodeOptions[] = [
  { labels: { zone: 'a' } },
  { labels: { zone: 'b' }, taints: [{ key: 'dedicated', effect: 'NoSchedule' }] },
  { labels: { zone: 'b' }, taints: [{ key: 'dedicated', effect: 'NoSchedule' }], capacity: { 'example.com/gpu': 1 } },
]

const VERSIONS = {
  ...API_VERSIONS,
  customresourcedefinitions: 'apiextensions.k8s.io/v1',
  events: 'v1',
  resourcequotas: 'v1',
  widgets: 'example.com/v1',
}
const CLUSTER_SCOPED = new Set([
  'customresourcedefinitions',
  'namespaces',
  'nodes',
  'persistentvolumes',
  'storageclasses',
])

type AnyObject = KubeObject & Record<string, unknown>
type Resource = keyof typeof VERSIONS

export const COMPARED = [
  'configmaps',
  'controllerrevisions',
  'cronjobs',
  'daemonsets',
  'deployments',
  'endpoints',
  'endpointslices',
  'jobs',
  'namespaces',
  'persistentvolumeclaims',
  'persistentvolumes',
  'poddisruptionbudgets',
  'pods',
  'replicasets',
  'replicationcontrollers',
  'statefulsets',
] as const

/** A real or a simulated cluster. */
export interface Target {
  readonly client: KubeClient
  /** Lets at least `seconds` pass, and then waits until the namespace has stopped changing. */
  settle(namespace: string, seconds: number): Promise<void>
}

/** Scenarios by name. The name is also the namespace, and the prefix of cluster-scoped objects. */
export type Scenarios = Record<string, (run: ScenarioRun) => Promise<void>>

export type Recording = Record<string, Snapshot>

export async function runScenario(target: Target, name: string, scenario: Scenarios[string]): Promise<Recording> {
  const run = new ScenarioRun(target, name)
  await run.create('namespaces', name)
  await run.settle()
  await scenario(run)
  return run.recording
}

export class ScenarioRun {
  readonly namespace: string
  readonly recording: Recording = {}
  readonly #target: Target
  readonly #aliases = new Map<string, string>()

  constructor(target: Target, namespace: string) {
    this.#target = target
    this.namespace = namespace
  }

  api(resource: Resource): ResourceClient<AnyObject> {
    return this.#target.client.resource<AnyObject>(VERSIONS[resource], resource, {
      namespace: CLUSTER_SCOPED.has(resource) ? '' : this.namespace,
    })
  }

  create(resource: Resource, name: string, spec?: object, metadata?: object): Promise<KubeObject> {
    return this.api(resource).create({ metadata: { name, ...metadata }, spec })
  }

  async patchSpec(resource: Resource, name: string, spec: object): Promise<void> {
    await this.api(resource).patch(name, { spec }, 'merge')
  }

  async firstPod(): Promise<string> {
    const { items } = await this.api('pods').list().all()
    return items[0]!.metadata!.name!
  }

  settle(seconds = 0): Promise<void> {
    return this.#target.settle(this.namespace, seconds)
  }

  /** Waits for the cluster to settle, and adds a snapshot to the recording under `label`. */
  async check(label: string, { afterSeconds = 0 } = {}): Promise<void> {
    await this.settle(afterSeconds)
    const lists = await Promise.all([...COMPARED, 'events' as const].map((resource) => this.api(resource).list().all()))
    const objects = lists.flatMap(({ kind, items }) =>
      items.map((item) => ({ ...item, kind: kind!.replace(/List$/, '') })),
    )
    this.recording[label] = normalize(
      objects.filter((object) => scenarioOf(object) === this.namespace),
      this.#aliases,
    )
  }
}

/** The name of the scenario that an object belongs to. */
export function scenarioOf({
  metadata,
  spec,
}: {
  metadata?: { name?: string; namespace?: string }
  spec?: unknown
}): string {
  const { claimRef } = (spec ?? {}) as { claimRef?: { namespace: string } }
  return metadata?.namespace ?? claimRef?.namespace ?? metadata!.name!.split('.')[0]!
}
