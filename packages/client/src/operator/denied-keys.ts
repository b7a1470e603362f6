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
 * The keys whose last reconcile failed because the operator lacks a permission. They fail only readiness.
 *
 * The `retry` of a permission's problem queues one of its keys. If that gets through, all are queued.
 */
export class DeniedKeys {
  readonly #options: DeniedKeysOptions
  /** By key. The latest failure is last. */
  readonly #denied = new Map<string, { readonly permission: string; readonly error: KubeError }>()
  /** By permission, the key that is being retried. */
  readonly #rechecks = new Map<string, string>()

  constructor(options: DeniedKeysOptions) {
    this.#options = options
    options.controller.on('finished', (outcome) => this.#record(outcome))
  }

  /** One for each permission. */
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
