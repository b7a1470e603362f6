// The ReplicaSet controller of kube-controller-manager 1.37, as far as it makes and deletes pods. Names and rules are those of
// pkg/controller/replicaset/replica_set.go, pkg/controller/controller_utils.go and pkg/controller/util/consistency.
import type { KubeObject } from '@freshread/mock-server'
import type { OtherActor, RunContext } from '@freshread/mock-server/explore'

const replicaSets = '/apis/apps/v1/namespaces/default/replicasets'
const pods = '/api/v1/namespaces/default/pods'

/** After so long it no longer expects to see the pods that it made (`ExpectationsTimeout`). */
const expectationsTimeoutMs = 5 * 60_000

interface ReplicaSet extends KubeObject {
  readonly spec: { readonly replicas: number; readonly selector: object; readonly template: object }
}

/** The ReplicaSet, which wants one pod. */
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

/** A change that has the controller look at the ReplicaSet again. */
export const annotator: Readonly<Record<string, OtherActor>> = {
  'a user annotates it': (server) =>
    server.fetch(`${replicaSets}/web`, {
      method: 'PATCH',
      headers: { 'content-type': 'application/merge-patch+json' },
      body: '{"metadata":{"annotations":{"note":"seen"}}}',
    }),
}

/** A copy of what the server has, as client-go's informers keep it. */
class Informer {
  readonly objects = new Map<string, KubeObject>()
  /** Up to where the copy is complete (`LastStoreSyncResourceVersion`). */
  resourceVersion = ''

  /** @param onChange told once when the copy is complete, and then of each change */
  async run({ fetch, signal }: RunContext, url: string, onChange: (type: string) => void): Promise<void> {
    for (let backoffMs = 800; !signal.aborted; backoffMs = Math.min(backoffMs * 2, 30_000)) {
      const timeout = Math.round(300 * (1 + Math.random()))
      const from = this.resourceVersion === '' ? '&sendInitialEvents=true&resourceVersionMatch=NotOlderThan' : ''
      const query = `watch=true&allowWatchBookmarks=true&timeoutSeconds=${timeout}&resourceVersion=${this.resourceVersion}`
      const { body } = await fetch(`${url}?${query}${from}`)
      let text = ''
      for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
        const lines = (text + chunk).split('\n')
        text = lines.pop()!
        for (const line of lines) this.#take(JSON.parse(line) as { type: string; object: KubeObject }, onChange)
      }
      if (this.resourceVersion === '') await new Promise((resolve) => setTimeout(resolve, backoffMs))
    }
  }

  #take({ type, object }: { type: string; object: KubeObject }, onChange: (type: string) => void): void {
    if (type === 'ERROR') return
    const { name = '', resourceVersion = '' } = object.metadata
    if (type === 'DELETED') this.objects.delete(name)
    else if (type !== 'BOOKMARK') this.objects.set(name, object)
    // The first bookmark ends the objects that were there before.
    const isSynced = this.resourceVersion !== ''
    if (isSynced || type === 'BOOKMARK') this.resourceVersion = resourceVersion
    if (isSynced !== (type === 'BOOKMARK')) onChange(type)
  }
}

/**
 * Runs the controller.
 *
 * @param isConsistent as with the feature gate `StaleControllerConsistencyReplicaSet`, which is on by default: it does
 *   nothing before its copies show what it wrote last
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
      const made = await fetch(pods, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
      wroteRV = ((await made.json()) as KubeObject).metadata.resourceVersion!
    }
    for (const name of names.slice(replicas)) await fetch(`${pods}/${name}`, { method: 'DELETE' })
  }

  // The work queue, for its one key: what fails comes again, each time later.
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
