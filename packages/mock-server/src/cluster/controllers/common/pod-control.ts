import type { EventRecorder } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type ApiObject, type Draft, type Pod } from '../../framework/objects.ts'
import { deleteObject } from './metadata.ts'
import { PodLimit } from './pod-limit.ts'
import type { AnyController } from './reconciler.ts'
import { failureMessage } from './status.ts'

/** One reconcile creates or deletes at most this many pods, so that a large workload does not starve the others. */
export const BURST_REPLICAS = 500

/** Formats the message of an Event about a pod. `failure` is the API server's error message. */
export type PodEventMessage = (
  verb: 'Create' | 'Update' | 'Delete',
  owner: ApiObject,
  podName?: string,
  failure?: string,
) => string

const defaultMessage: PodEventMessage = (verb, _owner, podName, failure) =>
  failure ? `Error ${verb === 'Create' ? 'creating' : 'deleting'}: ${failure}` : `${verb}d pod: ${podName}`

/** Creates and deletes pods, and records Events on their owner. */
export class PodControl {
  readonly #context: ClusterContext
  readonly #recorder: EventRecorder
  readonly #message: PodEventMessage
  readonly #limit: PodLimit
  /** The keys of the owners whose last attempt to create a pod has not succeeded. */
  readonly #blocked = new Set<string>()

  constructor(
    context: ClusterContext,
    controller: AnyController,
    recorder: EventRecorder,
    message: PodEventMessage = defaultMessage,
  ) {
    this.#context = context
    this.#recorder = recorder
    this.#message = message
    this.#limit = new PodLimit(context)
    // When a ServiceAccount or quota changes, reconcile the owners in its namespace that failed to create a pod.
    // Upstream only retries with backoff, which would stall under a fake clock.
    for (const resource of ['serviceaccounts', 'resourcequotas']) {
      controller.watches(context.informers.get('v1', resource), ({ metadata }) => {
        const keys = [...this.#blocked].filter((key) => key.startsWith(`${metadata.namespace}/`))
        for (const key of keys) this.#blocked.delete(key)
        return keys
      })
    }
  }

  async create(owner: ApiObject, draft: Draft<Pod>): Promise<Pod> {
    this.#blocked.add(keyOf(owner))
    try {
      const pod = await this.#limit.admit(owner, () =>
        this.#context.api('pods', owner.metadata.namespace).create(draft),
      )
      this.#blocked.delete(keyOf(owner))
      this.#recorder.normal(owner, 'SuccessfulCreate', this.#message('Create', owner, pod.metadata.name))
      return pod
    } catch (error) {
      this.#recorder.warning(
        owner,
        'FailedCreate',
        this.#message('Create', owner, draft.metadata.name, failureMessage(error)),
      )
      throw error
    }
  }

  async delete(owner: ApiObject, pod: Pod): Promise<void> {
    const { name } = pod.metadata
    try {
      if (await deleteObject(this.#context, 'pods', pod)) {
        this.#recorder.normal(owner, 'SuccessfulDelete', this.#message('Delete', owner, name))
      }
    } catch (error) {
      this.#recorder.warning(owner, 'FailedDelete', this.#message('Delete', owner, name, failureMessage(error)))
      throw error
    }
  }
}
