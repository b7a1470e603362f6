import type { ResourceClient } from '../api/resource-client.ts'
import { newerOf } from '../protocol/resource-version.ts'
import type { SessionEvents } from '../session/session-events.ts'
import { storeKey } from './store.ts'

/** Of more deletes than these it is not known what they deleted. */
const MAX_DELETED = 1000

/** In the place of an object's key, where it is not known what was written. */
export const ANYTHING = ''

/** What a session has written to a resource. */
export interface Written {
  /** The newest version that an answer told; `''` for none. */
  readonly version: string
  /** Keys of what was deleted, or {@link ANYTHING}, and the number of that write: no version tells of these. */
  readonly untold: ReadonlyMap<string, number>
}

/** Takes note of what a session writes to a resource, for those who want to see it. */
export class SessionWrites {
  readonly #resource: Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>
  #version = ''
  readonly #untold = new Map<string, number>()
  #count = 0

  constructor(resource: Pick<ResourceClient, 'client' | 'apiVersion' | 'name' | 'namespace'>) {
    this.#resource = resource
  }

  start(): void {
    this.#resource.client.session.on('write', this.#onWrite)
  }

  stop(): void {
    this.#resource.client.session.off('write', this.#onWrite)
  }

  /** What was written and nobody has {@link seen}. */
  unseen(): Written {
    return { version: this.#version, untold: new Map(this.#untold) }
  }

  /** Somebody has seen that, and it need not be looked for again. */
  seen({ untold }: Written): void {
    for (const [key, number] of untold) if (this.#untold.get(key) === number) this.#untold.delete(key)
  }

  /** The server went back in time: what was written is gone. */
  forget(): void {
    this.#version = ''
    this.#untold.clear()
  }

  readonly #onWrite: SessionEvents['write'] = ({ request, resourceVersion }) => {
    const { client, apiVersion, name, namespace } = this.#resource
    const [group] = apiVersion.includes('/') ? apiVersion.split('/') : ['']
    if (request.server !== client.server || request.resource !== name || request.group !== group) return
    if (namespace && request.namespace !== namespace) return
    if (resourceVersion) {
      this.#version = newerOf(this.#version, resourceVersion)!
    } else if (request.verb === 'delete' && this.#untold.size < MAX_DELETED) {
      this.#untold.set(storeKey({ metadata: request }), ++this.#count)
    } else {
      this.#untold.clear()
      this.#untold.set(ANYTHING, ++this.#count)
    }
  }
}
