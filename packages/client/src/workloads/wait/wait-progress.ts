import type { KubeError } from '../../api/kube-error.ts'
import { namespaceNotFound } from '../../api/resource/missing-namespace.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { failureOf } from '../../failures/classify.ts'
import type { WatchStatus } from '../../cache/watch/watch-status.ts'

/** Records the states and errors that a wait has seen. `TrackedObject` updates it, and `WaitDiagnosis` describes it. */
export class WaitProgress<T extends KubeObject> {
  /** `undefined` until a read has returned the object, or has shown that it does not exist. */
  lastSeen: { readonly object: T | undefined } | undefined
  kind: string | undefined
  /** Set if the object's namespace does not exist. */
  namespaceError: KubeError | undefined
  /** The failure of the first GET, while it is being retried. */
  readError: unknown
  watch: WatchStatus
  readonly #resource: ResourceClient<T>

  constructor(resource: ResourceClient<T>, watch: WatchStatus) {
    this.#resource = resource
    this.watch = watch
  }

  get lastError(): unknown {
    return this.watch.lastFailure ?? this.readError
  }

  /** The HTTP status of the last failure, if it is 429 or 5xx. It is `undefined` once the informer reports an error. */
  get retriedStatus(): number | undefined {
    const { status } = failureOf(this.lastError)
    return !this.watch.lastError && (status === 429 || status >= 500) ? status : undefined
  }

  record(object: T | undefined): void {
    this.lastSeen = { object }
    this.readError = undefined
    this.kind ??= object?.kind
    if (object) this.namespaceError = undefined
  }

  /** Asks the server whether the namespace exists, and updates `namespaceError`. */
  async checkNamespace(signal: AbortSignal | undefined): Promise<void> {
    const { client, namespace } = this.#resource
    if (namespace) this.namespaceError = await namespaceNotFound(client, namespace, { signal })
  }
}
