import type { KubeError } from '../../api/kube-error.ts'
import { namespaceNotFound } from '../../api/resource/missing-namespace.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ResponseEvent } from '../../session/session-events.ts'
import type { Informer } from '../informer.ts'

/** Records the states and errors that a wait has seen. `ObjectWait` updates it, and `WaitDiagnosis` describes it. */
export class WaitProgress<T extends KubeObject> {
  /** `undefined` until a read has returned the object, or has shown that it does not exist. */
  lastSeen: { readonly object: T | undefined } | undefined
  kind: string | undefined
  /** Set if the object is missing because its namespace is. */
  namespaceError: KubeError | undefined
  /** The latest attempt's failure. The informer only receives it once the session has stopped retrying. */
  attemptError: unknown
  readonly #resource: ResourceClient<T>
  readonly #name: string
  readonly #informer: Informer<T>

  constructor(resource: ResourceClient<T>, name: string, informer: Informer<T>) {
    this.#resource = resource
    this.#name = name
    this.#informer = informer
  }

  get lastError(): unknown {
    return this.#informer.lastError ?? this.attemptError
  }

  record(object: T | undefined): void {
    this.lastSeen = { object }
    this.kind ??= object?.kind
    if (object) this.namespaceError = undefined
  }

  /** Asks the server whether the namespace exists, and updates `namespaceError`. */
  async checkNamespace(signal: AbortSignal | undefined): Promise<void> {
    const { client, namespace } = this.#resource
    if (namespace) this.namespaceError = await namespaceNotFound(client, namespace, { signal })
  }

  /** A listener for the session's `response` event, which also reports the requests of other callers. */
  readonly onResponse = ({ request, outcome, status, error }: ResponseEvent): void => {
    const { client, name: plural, namespace } = this.#resource
    if (request.server !== client.server || request.resource !== plural || request.namespace !== namespace) return
    const isOwnRead =
      request.verb === 'get'
        ? request.name === this.#name && !request.subresource
        : request.query.get('fieldSelector') === this.#informer.selection.fieldSelector
    const isTransient = outcome.kind === 'unavailable' || status === 429 || status >= 500
    if (isOwnRead) this.attemptError = isTransient ? (error ?? `HTTP ${status}`) : undefined
  }
}
