import { KubeError } from '../../api/kube-error.ts'
import { type Clock, monotonicNow } from '../../lib/clock.ts'

/**
 * The state of a watch.
 * - `connecting`: it has not been open since the start.
 * - `live`: the collection is loaded and changes arrive.
 * - `reconnecting`: the connection was lost, so the data may be out of date.
 * - `stopped`: it has not been started, or has been stopped.
 */
export type ConnectionState = 'connecting' | 'live' | 'reconnecting' | 'stopped'

/** Status codes that a retry is unlikely to fix. */
const PERMANENT_CODES: readonly number[] = [400, 401, 403, 404, 405]

export function isPermanent(error: unknown): boolean {
  return error instanceof KubeError && PERMANENT_CODES.includes(error.code)
}

const NETWORK_EVENTS = ['online', 'offline']

interface StatusListener {
  onChange(state: ConnectionState): void
  /** The browser went online or offline. */
  onNetworkChange(): void
}

/** Tracks the state of an informer's watch, and for how long it has been down. */
export class WatchStatus {
  state: ConnectionState = 'stopped'
  lastError: unknown
  /** The server has rejected a request since the watch was last open. */
  isRefused = false
  /** An error that any of these accepts causes no warning, such as the 404 of an optional resource. */
  readonly expectations: Set<(error: unknown) => boolean> = new Set()
  readonly #clock: Clock
  readonly #listener: StatusListener
  /** When the store was last known to be current. `undefined` while the watch is open. */
  #downSince: number | undefined = -Infinity

  constructor(clock: Clock, listener: StatusListener) {
    this.#clock = clock
    this.#listener = listener
  }

  isDownFor(ms: number): boolean {
    return this.#downSince !== undefined && monotonicNow(this.#clock) - this.#downSince >= ms
  }

  start(): void {
    const target = globalThis as Partial<EventTarget>
    for (const event of NETWORK_EVENTS) target.addEventListener?.(event, this.#onNetworkChange)
    this.#change('connecting')
  }

  stop(): void {
    const target = globalThis as Partial<EventTarget>
    for (const event of NETWORK_EVENTS) target.removeEventListener?.(event, this.#onNetworkChange)
    this.#change('stopped')
  }

  recordSync(): void {
    this.lastError = undefined
    this.#downSince = monotonicNow(this.#clock)
  }

  recordOpen(): void {
    this.lastError = undefined
    this.isRefused = false
    this.#downSince = undefined
    this.#change('live')
  }

  /** @param isRoutine the watch is only being renewed, which a UI should not show */
  recordClose(isRoutine: boolean): void {
    this.#downSince ??= monotonicNow(this.#clock)
    if (!isRoutine && this.state === 'live') this.#change('reconnecting')
  }

  recordError(error: unknown): void {
    this.lastError = error
    this.isRefused ||= isPermanent(error)
    this.recordClose(false)
  }

  readonly #onNetworkChange = ({ type }: Event): void => {
    if (type === 'offline') this.recordClose(false)
    this.#listener.onNetworkChange()
  }

  #change(state: ConnectionState): void {
    if (state === this.state) return
    this.state = state
    this.#listener.onChange(state)
  }
}
