import { parseRequest } from '@freshread/client'
import type { Clock } from '@freshread/core'
import { randomFrom } from '../lib/random.ts'
import type { ClusterContext, Component } from './framework/component.ts'
import { keyOf } from './framework/objects.ts'
import type { ClusterDelays, Delay } from './options.ts'

type Step = Exclude<keyof ClusterDelays, 'seed'>

/**
 * The minimum and maximum delays for `delays: 'realistic'`, in milliseconds. They are long enough for a client to
 * observe every intermediate state, and short enough for a rollout to finish within a test's default timeout.
 */
const REALISTIC: Readonly<Record<Step, Delay>> = {
  controllers: [20, 60],
  scheduling: [20, 60],
  start: [200, 500],
  termination: [100, 300],
}

/** A delay that has been started. */
export interface Countdown {
  readonly isOver: boolean
  /** Ends the delay immediately. */
  skip(): void
}

const OVER: Countdown = { isOver: true, skip: () => {} }

/**
 * Generates the seeded random delays of one cluster. A delayed reconcile returns at once, and a timer enqueues its key
 * again later, so that waiting does not occupy one of the controller's workers.
 */
export class Delays {
  readonly #clock: Clock
  readonly #options: ClusterDelays | undefined
  readonly #random: () => number
  readonly #pending = new Set<Countdown>()
  readonly #controllers: { readonly resource: string; readonly byKey: Map<string, Countdown> }[] = []
  #activeSkips = 0

  constructor({ clock, options: { delays } }: ClusterContext) {
    this.#clock = clock
    this.#options = delays === 'realistic' ? {} : delays
    this.#random = randomFrom(this.#options?.seed ?? 1)
  }

  /** Starts the delay for a step, and calls `onOver` when it ends. If the delay is zero, `onOver` is never called. */
  begin(step: Step, onOver: () => void): Countdown {
    const ms = this.#activeSkips > 0 ? 0 : this.#randomDelay(step)
    if (ms === 0) return OVER
    const countdown = {
      isOver: false,
      skip: (): void => {
        if (!this.#pending.delete(countdown)) return
        this.#clock.clearTimeout(timer)
        countdown.isOver = true
        onOver()
      },
    }
    const timer = this.#clock.setTimeout(countdown.skip, ms)
    this.#pending.add(countdown)
    return countdown
  }

  /** Ends all pending delays, and skips new ones until `work` has finished. */
  skipDuring(work: () => Promise<void>): Promise<void> {
    this.#activeSkips++
    for (const countdown of this.#pending) countdown.skip()
    return work().finally(() => this.#activeSkips--)
  }

  /** Wraps a component so that each reconcile of its controllers first waits for the delay of `step`. */
  apply<Handle>(step: Step, component: Component<Handle>): Component<Handle> {
    if (!this.#options) return component
    return (context) => component({ ...context, controller: this.#controllerFactory(step, context) })
  }

  /**
   * Called before the server handles a client's PUT. It runs that object's delayed reconciles first, so that their
   * writes can make the PUT fail with a 409 conflict. Without this, a controller would almost never write between an
   * in-process client's GET and PUT, and tests would not detect a client that fails to retry conflicts.
   *
   * @param idle resolves when the components have no work that is due
   */
  async overtakeUpdate(path: string, idle: () => Promise<void>): Promise<void> {
    const target = parseRequest('PUT', `https://kubernetes.default.svc${path}`)
    const controllers = this.#controllers.filter(({ resource }) => resource === target?.resource)
    if (!target || controllers.length === 0) return
    // Wait first, because the informers may not have received the client's previous write yet.
    await idle()
    for (const { byKey } of controllers) byKey.get(`${target.namespace}/${target.name}`)?.skip()
    await idle()
  }

  #controllerFactory(step: Step, context: ClusterContext): ClusterContext['controller'] {
    return (options) => {
      const byKey = new Map<string, Countdown>()
      this.#controllers.push({ resource: options.for.resource.name, byKey })
      const delayed = async <R>(key: string, reconcile: () => R): Promise<Awaited<R> | undefined> => {
        const countdown = byKey.getOrInsertComputed(key, () => this.begin(step, (): void => controller.enqueue(key)))
        if (!countdown.isOver) return undefined
        const result = await reconcile()
        // If the reconcile throws, the expired countdown stays in the map, so the retry is not delayed again. A delayed
        // retry would return early without an error, and the controller would wrongly reset the key's backoff.
        byKey.delete(key)
        return result
      }
      const controller = context.controller({
        ...options,
        reconcile: (object, call) => delayed(keyOf(object), () => options.reconcile(object, call)),
        reconcileMissing: (key, call) => delayed(key, () => options.reconcileMissing?.(key, call)),
      })
      return controller
    }
  }

  #randomDelay(step: Step): number {
    const delay = this.#options ? (this.#options[step] ?? REALISTIC[step]) : 0
    if (typeof delay === 'number') return delay
    const [min, max] = delay
    return Math.round(min + this.#random() * (max - min))
  }
}
