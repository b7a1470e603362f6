// Sends and times the doctor's requests. The session neither pins nor retries them, because that would hide the lag.
import { type CallOptions, type KubeClient, isKubeError } from '@freshread/client'
import { type Clock, delay } from '@freshread/core'
import { monotonicNow } from '@freshread/core/apiserver'
import { describeError } from './messages.ts'

/**
 * Selecting one absent name touches no object, in the cache or in etcd. `limit=1` at version 0 would download the whole
 * collection, and an absent label could scan etcd.
 */
export const ABSENT_NAME = 'metadata.name=freshread-doctor'

const MAX_ATTEMPTS = 3
const MAX_RETRY_AFTER_MS = 4000

/** A request that revealed nothing about the cache. */
export interface Problem {
  readonly kind: 'forbidden' | 'throttled' | 'starting' | 'unversioned' | 'opaque' | 'timeout' | 'error'
  readonly message: string
  readonly code?: number
  readonly retryAfterMs?: number | undefined
}

/** The server has not reached a version. The message of a cache names both versions, and that of etcd neither. */
interface Behind {
  readonly kind: 'behind'
  readonly version: bigint | undefined
  readonly current: bigint | undefined
  readonly retryAfterMs: number | undefined
}

type Result = { readonly kind: 'ok'; readonly version: bigint } | Behind | Problem

/** A list's result, with the times of its last attempt. */
export type Read = Result & { readonly start: number; readonly end: number; readonly ms: number }

export class Reader {
  requests = 0
  /** The 429s from flow control or a gateway, as opposed to those from a cache. */
  throttled = 0
  readonly #clock: Clock
  readonly #deadline = new AbortController()
  #timer: unknown

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get options(): CallOptions & { readonly signal: AbortSignal } {
    return { pin: false, share: false, maxWaitMs: 0, waitForServerMs: 0, signal: this.#deadline.signal }
  }

  /** Replaces the deadline, also for the requests in flight. */
  setDeadline(ms: number): void {
    this.#clock.clearTimeout(this.#timer)
    this.#timer = this.#clock.setTimeout(() => this.stop(), ms)
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer)
    this.#deadline.abort()
  }

  get now(): number {
    return monotonicNow(this.#clock)
  }

  /** Ends early at the deadline. */
  async sleep(ms: number): Promise<void> {
    await delay(this.#clock, ms, this.#deadline.signal).catch(() => {})
  }

  /** Lists the absent name. Without a version, the list is consistent. */
  async list(kube: KubeClient, path: string, version?: bigint, match?: 'Exact' | 'NotOlderThan'): Promise<Read> {
    const query = { fieldSelector: ABSENT_NAME, resourceVersion: version?.toString(), resourceVersionMatch: match }
    for (let attempt = 1; ; attempt++) {
      const start = this.now
      this.requests++
      const result = await kube
        .request<VersionedList>({ method: 'GET', path, query }, this.options)
        .then(resultOf, (error: unknown) => behindOf(error) ?? this.problemOf(error))
      const read = { ...result, start, end: this.now, ms: this.now - start }
      if (read.kind !== 'throttled' && read.kind !== 'starting') return read
      const delayMs = read.retryAfterMs || 1000
      if (attempt === MAX_ATTEMPTS || delayMs > MAX_RETRY_AFTER_MS) return read
      await this.sleep(delayMs)
    }
  }

  /** Classifies a request's error, and counts it if it is throttling. */
  problemOf(error: unknown): Problem {
    if (this.#deadline.signal.aborted) return { kind: 'timeout', message: 'timed out waiting for the server' }
    const message = describeError(error)
    if (!isKubeError(error)) return { kind: 'error', message }
    const { code, status } = error
    const details = { code, message, retryAfterMs: retryAfterOf(error.response) }
    if (status?.message?.includes('initializing')) return { ...details, kind: 'starting' }
    if (code !== 429) return { ...details, kind: code === 403 ? 'forbidden' : 'error' }
    this.throttled++
    return { ...details, kind: 'throttled' }
  }
}

interface VersionedList {
  readonly metadata?: { readonly resourceVersion?: string }
}

function resultOf({ metadata }: VersionedList): Result {
  const text = metadata?.resourceVersion
  if (!text) return { kind: 'unversioned', message: 'its lists have no version, so it has no watch cache' }
  const version = integerOf(text)
  return version === undefined ? { kind: 'opaque', message: 'versions are not integers' } : { kind: 'ok', version }
}

function behindOf(error: unknown): Behind | undefined {
  if (!isKubeError(error)) return undefined
  const found = /Too large resource version(?:: (\d+), current: (\d+))?|future revision/.exec(
    error.status?.message ?? '',
  )
  if (!found) return undefined
  const retryAfterMs = retryAfterOf(error.response)
  return { kind: 'behind', version: integerOf(found[1]), current: integerOf(found[2]), retryAfterMs }
}

function retryAfterOf(response: unknown): number | undefined {
  const seconds = integerOf((response as Partial<Response> | undefined)?.headers?.get('retry-after') ?? '')
  return seconds === undefined ? undefined : Number(seconds) * 1000
}

function integerOf(text = ''): bigint | undefined {
  return /^\d+$/.test(text) ? BigInt(text) : undefined
}
