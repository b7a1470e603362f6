// Models how the ReplicaSet controller of kube-controller-manager 1.37 creates and deletes pods. Names and logic follow
// pkg/controller/replicaset/replica_set.go, pkg/controller/controller_utils.go and pkg/controller/util/consistency.
import type { KubeObject } from '@freshread/mock-server'
import type { OtherActor, RunContext } from '@freshread/mock-server/explore'

const replicaSets = '/apis/apps/v1/namespaces/default/replicasets'
const pods = '/api/v1/namespaces/default/pods'

/** How long the controller waits to observe the pods that it has created (`ExpectationsTimeout`). */
const expectationsTimeoutMs = 5 * 60_000

interface ReplicaSet extends KubeObject {
  readonly spec: { readonly replicas: number; readonly selector: object; readonly template: object }
}

export const replicaSet: ReplicaSet = {
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  metadata: { name: 'web' },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } },
  },
}

/** An update that triggers another sync of the ReplicaSet. */
export const annotator: Readonly<Record<string, OtherActor>> = {
  'a user annotates it': (server) =>
    server.fetch(`${replicaSets}/web`, {
      method: 'PATCH',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: '{"metadata":{"annotations":{"note":"seen"}}}',
    }),
}

/** A minimal version of client-go's informer, which keeps a local store up to date through a watch. */
class Informer {
  readonly objects = new Map<string, KubeObject>()
  /** The version that the store has synced to (`LastStoreSyncResourceVersion`). */
  resourceVersion = ''

  /** @param onChange called once after the initial sync, and then for each change */
  async run({ fetch, signal }: RunContext, url: string, onChange: (type: string) => void): Promise<void> {
    for (let backoffMs = 800; !signal.aborted; backoffMs = Math.min(backoffMs * 2, 30_000)) {
      const timeout = Math.round(300 * (1 + Math.random()))
      const initialEvents =
        this.resourceVersion === '' ? '&sendInitialEvents=true&resourceVersionMatch=NotOlderThan' : ''
      const query = `watch=true&allowWatchBookmarks=true&timeoutSeconds=${timeout}&resourceVersion=${this.resourceVersion}`
      const { body } = await fetch(`${url}?${query}${initialEvents}`)
      let text = ''
      for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
        const lines = (text + chunk).split('\n')
        text = lines.pop()!
        for (const line of lines) this.#handleEvent(JSON.parse(line) as { type: string; object: KubeObject }, onChange)
      }
      if (this.resourceVersion === '') await new Promise((resolve) => setTimeout(resolve, backoffMs))
    }
  }

  #handleEvent({ type, object }: { type: string; object: KubeObject }, onChange: (type: string) => void): void {
    if (type === 'ERROR') return
    const { name = '', resourceVersion = '' } = object.metadata
    if (type === 'DELETED') this.objects.delete(name)
    else if (type !== 'BOOKMARK') this.objects.set(name, object)
    // The first bookmark marks the end of the initial events.
    const isSynced = this.resourceVersion !== ''
    if (isSynced || type === 'BOOKMARK') this.resourceVersion = resourceVersion
    if (isSynced !== (type === 'BOOKMARK')) onChange(type)
  }
}

/**
 * Runs the controller.
 *
 * @param isConsistent whether to postpone a sync until the pod informer includes the controller's last write, like the
 *   feature gate `StaleControllerConsistencyReplicaSet`, which is on by default
 */
export async function runReplicaSetController(context: RunContext, isConsistent: boolean): Promise<void> {
  const { fetch, signal } = context
  const [rsInformer, podInformer] = [new Informer(), new Informer()]
  let expectations = { add: 0, timestamp: 0 }
  let wroteRV = '0'

  async function syncReplicaSet(): Promise<void> {
    const readRV = podInformer.resourceVersion
    if (isConsistent && BigInt(wroteRV) > BigInt(readRV)) {
      throw new Error(`read version: ${readRV} is not as new as written version: ${wroteRV}`)
    }
    const rs = rsInformer.objects.get('web') as ReplicaSet | undefined
    const isExpired = Date.now() - expectations.timestamp > expectationsTimeoutMs
    if (rs === undefined || (expectations.add > 0 && !isExpired)) return
    const names = [...podInformer.objects.keys()]
    const { replicas, template } = rs.spec
    expectations = { add: replicas - names.length, timestamp: Date.now() }
    for (let i = names.length; i < replicas; i++) {
      const body = JSON.stringify({ ...template, metadata: { generateName: 'web-', labels: { app: 'web' } } })
      const response = await fetch(pods, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
      wroteRV = ((await response.json()) as KubeObject).metadata.resourceVersion!
    }
    for (const name of names.slice(replicas)) await fetch(`${pods}/${name}`, { method: 'DELETE' })
  }

  // A work queue with a single key. A failed sync is retried with exponential backoff.
  let failures = 0
  let worker = Promise.resolve()
  const enqueue = (): void => {
    if (rsInformer.resourceVersion === '' || podInformer.resourceVersion === '') return
    worker = worker.then(syncReplicaSet).then(
      () => void (failures = 0),
      () => void setTimeout(enqueue, 5 * 2 ** failures++),
    )
  }
  await Promise.all([
    rsInformer.run(context, replicaSets, enqueue),
    podInformer.run(context, pods, (type) => {
      if (type === 'ADDED') expectations.add--
      if (!signal.aborted) enqueue()
    }),
  ])
}
