import type { ResourceClient } from '../api/resource-client.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { newerOf } from '../protocol/resource-version.ts'
import type { SessionEvents } from '../session/session-events.ts'
import { storeKey } from './store.ts'

/** Further deletes are recorded as one write of unknown effect. */
const MAX_TRACKED_DELETES = 1000

type Resource = Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>

/** Writes that an informer's store is not yet known to reflect. */
interface PendingWrites {
  /** The newest version that a write returned. */
  readonly resourceVersion: string | undefined
  /** Store keys of deletes, which return no version. */
  readonly deletedKeys: readonly string[]
  /** There was a write with neither a version nor a key, such as a delete-collection or a lost response. */
  readonly hasUnknown: boolean
  /** The number of the last write included. */
  readonly sequence: number
}

/** Tracks a session's writes to one resource. */
export class SessionWrites {
  readonly #resource: Resource
  readonly #onRewound: () => void
  #resourceVersion: string | undefined
  #sequence = 0
  /** The sequence number of each delete, by store key. */
  readonly #deletes = new Map<string, number>()
  #lastUnknown: number | undefined

  /** @param onRewound called when the session finds that the resource's storage went back to an older version */
  constructor(resource: Resource, onRewound: () => void) {
    this.#resource = resource
    this.#onRewound = onRewound
  }

  start(): void {
    this.#resource.client.session.on('write', this.#onWrite).on('rewind', this.#onRewind)
  }

  stop(): void {
    this.#resource.client.session.off('write', this.#onWrite).off('rewind', this.#onRewind)
  }

  pending(): PendingWrites {
    return {
      resourceVersion: this.#resourceVersion,
      deletedKeys: [...this.#deletes.keys()],
      hasUnknown: this.#lastUnknown !== undefined,
      sequence: this.#sequence,
    }
  }

  /** Forgets writes that the store now reflects. */
  acknowledge({ sequence }: PendingWrites): void {
    for (const [key, deletedAt] of this.#deletes) if (deletedAt <= sequence) this.#deletes.delete(key)
    if (this.#lastUnknown !== undefined && this.#lastUnknown <= sequence) this.#lastUnknown = undefined
  }

  clear(): void {
    this.#resourceVersion = undefined
    this.#lastUnknown = undefined
    this.#deletes.clear()
  }

  #isSameCluster({ server, cluster }: RequestInfo): boolean {
    const { client } = this.#resource
    return server === client.server && cluster === client.cluster
  }

  #isSameGroup({ group }: RequestInfo): boolean {
    const { apiVersion } = this.#resource
    return group ? apiVersion.startsWith(`${group}/`) : !apiVersion.includes('/')
  }

  readonly #onRewind: SessionEvents['rewind'] = ({ request, scope }) => {
    if (this.#isSameCluster(request) && (scope !== 'group' || this.#isSameGroup(request))) this.#onRewound()
  }

  readonly #onWrite: SessionEvents['write'] = ({ request, resourceVersion }) => {
    const { name, namespace } = this.#resource
    if (request.resource !== name || !this.#isSameGroup(request) || !this.#isSameCluster(request)) return
    if (namespace && request.namespace !== namespace) return
    this.#sequence++
    if (resourceVersion) {
      this.#resourceVersion = newerOf(this.#resourceVersion, resourceVersion)
    } else if (request.verb === 'delete' && this.#deletes.size < MAX_TRACKED_DELETES) {
      this.#deletes.set(storeKey({ metadata: request }), this.#sequence)
    } else {
      this.#deletes.clear()
      this.#lastUnknown = this.#sequence
    }
  }
}
