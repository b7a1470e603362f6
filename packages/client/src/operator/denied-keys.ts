import type { KubeClient } from '../api/kube-client.ts'
import type { KubeError } from '../api/kube-error.ts'
import type { Controller } from '../controller/controller.ts'
import type { ReconcileOutcome } from '../controller/events.ts'
import type { KeyFilter, Problem } from '../controller/supervision.ts'
import { isRefusalOfOther, missingPermission } from './refusals.ts'

interface DeniedKeysOptions {
  readonly controller: Controller
  readonly kube: KubeClient
  /** Whether this replica reconciles a key. */
  readonly isOurs: KeyFilter
}

/**
 * Tracks the keys whose last reconcile failed because the operator lacks a permission. Each missing permission is
 * reported as a problem that fails only the readiness probe.
 *
 * A problem's `retry` queues one affected key. If the permission is no longer denied, the other keys are queued too.
 */
export class DeniedKeys {
  readonly #options: DeniedKeysOptions
  /** The missing permission of each key, ordered from the oldest failure to the newest. */
  readonly #denied = new Map<string, { readonly permission: string; readonly error: KubeError }>()
  /** Maps each permission to the key that is being retried to test it. */
  readonly #rechecks = new Map<string, string>()

  constructor(options: DeniedKeysOptions) {
    this.#options = options
    options.controller.on('finished', (outcome) => this.#record(outcome))
  }

  /** Returns one problem for each missing permission. */
  problems(): Problem[] {
    const { controller, isOurs } = this.#options
    for (const key of this.#denied.keys()) if (!isOurs(key)) this.#denied.delete(key)
    const groups = new Map<string, { readonly key: string; readonly error: KubeError; others: number }>()
    for (const [key, { permission, error }] of this.#denied) {
      const group = groups.get(permission)
      if (group) group.others++
      else groups.set(permission, { key, error, others: 0 })
    }
    return Array.from(groups, ([permission, { key, error, others }]) => ({
      message: `a permission is missing for ${key}${others > 0 ? ` and ${others} more` : ''}: ${error.message}`,
      fails: ['readyz'],
      cause: error,
      retry: () => {
        this.#rechecks.set(permission, key)
        controller.enqueue(key)
      },
    }))
  }

  #record({ key, error }: ReconcileOutcome): void {
    const previous = this.#denied.get(key)?.permission
    const permission = isRefusalOfOther(error, this.#options.kube) ? undefined : missingPermission(error)
    this.#denied.delete(key)
    if (permission) this.#denied.set(key, { permission, error: error as KubeError })
    if (previous && previous !== permission && this.#rechecks.get(previous) === key) this.#retryAll(previous)
  }

  #retryAll(granted: string): void {
    this.#rechecks.delete(granted)
    for (const [key, { permission }] of this.#denied) {
      if (permission !== granted) continue
      this.#denied.delete(key)
      this.#options.controller.enqueue(key)
    }
  }
}
