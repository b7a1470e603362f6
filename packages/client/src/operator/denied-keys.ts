import type { KubeClient } from '../api/kube-client.ts'
import type { Controller } from '../controller/controller.ts'
import type { ReconcileOutcome } from '../controller/events.ts'
import type { KeyFilter, Problem } from '../controller/supervision.ts'
import { delay } from '../lib/clock.ts'
import { messageOf } from '../lib/platform.ts'
import { isRefusalOfOther, missingPermission } from './refusals.ts'

const RECHECK_MS = 5000

interface DeniedKeysOptions {
  readonly controller: Controller
  readonly kube: KubeClient
  /** Whether this replica reconciles a key. */
  readonly isOurs: KeyFilter
  readonly shutdown: AbortSignal
}

/**
 * The keys whose last reconcile failed because the operator lacks a permission. They fail only readiness.
 *
 * Their backoff grows to minutes, so one key for each permission is retried sooner. Once it gets through, all are.
 */
export class DeniedKeys {
  readonly #options: DeniedKeysOptions
  /** By key. The latest failure is last. */
  readonly #denied = new Map<string, { readonly permission: string; readonly message: string }>()
  /** By permission, the key that is being retried. */
  readonly #rechecks = new Map<string, string>()

  constructor(options: DeniedKeysOptions) {
    this.#options = options
    options.controller.on('finished', (outcome) => this.#record(outcome))
    void this.#keepRechecking()
  }

  problems(): Problem[] {
    this.#forgetMovedKeys()
    const [first] = this.#denied
    if (!first) return []
    const [key, { message }] = first
    const others = this.#denied.size > 1 ? ` and ${this.#denied.size - 1} more` : ''
    return [{ message: `a permission is missing for ${key}${others}: ${message}`, fails: ['readyz'] }]
  }

  #record({ key, error }: ReconcileOutcome): void {
    const previous = this.#denied.get(key)?.permission
    const permission = isRefusalOfOther(error, this.#options.kube) ? undefined : missingPermission(error)
    this.#denied.delete(key)
    if (permission) this.#denied.set(key, { permission, message: messageOf(error) })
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

  async #keepRechecking(): Promise<void> {
    const { controller, kube, shutdown } = this.#options
    while (!shutdown.aborted) {
      this.#forgetMovedKeys()
      this.#rechecks.clear()
      for (const [key, { permission }] of this.#denied) {
        if (this.#rechecks.has(permission)) continue
        this.#rechecks.set(permission, key)
        controller.enqueue(key)
      }
      await delay(kube.session.options.clock, RECHECK_MS, shutdown).catch(() => {})
    }
  }

  #forgetMovedKeys(): void {
    for (const key of this.#denied.keys()) if (!this.#options.isOurs(key)) this.#denied.delete(key)
  }
}
