import { StatusError, type Status } from '../apimachinery/status.ts'
import { messageOf } from '../apimachinery/thrown.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { Watch, WatchEvent } from '../storage/storage.ts'
import { iterateWatch } from '../storage/store-watch.ts'

/** A watch that ends immediately, optionally after one ERROR event. */
export class ImmediateWatch<T extends KubeObject = KubeObject> implements Watch<T> {
  onReadable: (() => void) | undefined
  #event: WatchEvent<T> | undefined

  private constructor(event: WatchEvent<T> | undefined) {
    this.#event = event
  }

  /** Creates a watch that ends without any event (`pkg/storage/cacher/cacher.go: immediateCloseWatcher`). */
  static closed<T extends KubeObject>(): ImmediateWatch<T> {
    return new ImmediateWatch<T>(undefined)
  }

  /** Creates a watch that emits one ERROR event (`cacher.go: errWatcher`). */
  static failed<T extends KubeObject>(error: unknown): ImmediateWatch<T> {
    return new ImmediateWatch<T>({ type: 'ERROR', status: statusOf(error) })
  }

  get ended(): boolean {
    return this.#event === undefined
  }

  poll(): WatchEvent<T> | undefined {
    const event = this.#event
    this.#event = undefined
    return event
  }

  stop(): void {
    this.#event = undefined
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchEvent<T>> {
    return iterateWatch(this)
  }
}

function statusOf(error: unknown): Status {
  if (error instanceof StatusError) return error.status
  return {
    metadata: {},
    status: 'Failure',
    message: messageOf(error),
    reason: 'InternalError',
    code: 500,
  }
}
