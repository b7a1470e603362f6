import { KubeError } from '../../api/kube-error.ts'
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { OPTIONAL_READ, asProbe } from '../../api/transport/optional-read.ts'
import { collectionPath } from '../../api/transport/paths.ts'
import { bindToClient } from '../../api/transport/transport.ts'
import { startTimer } from '../../lib/clock.ts'
import { abortable } from '../../lib/deadline.ts'
import { nodeModule } from '../../lib/platform.ts'
import type { KubeList } from '../../protocol/kube-types.ts'

/** For all reads together. It is well within the five seconds that test runners allow by default. */
const TIME_LIMIT_MS = 2000
const MAX_ITEMS = 500

type Timers = Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>

/** Captured before a test can install fake timers. Jest's never replace those of the module. */
const realTimers = /* @__PURE__ */ ((): Timers => {
  const { setTimeout, clearTimeout } = nodeModule<Timers>('node:timers') ?? globalThis
  return { setTimeout, clearTimeout }
})()

/**
 * Lists objects only to explain an error. The caller is waiting for that error, so the reads share one time limit, are
 * not retried, and never reject. They also end when the caller aborts or the client closes.
 */
export class BriefReads {
  /** The resources that the client may not list. */
  readonly forbidden: Set<string> = new Set()
  /** Aborts the reads in flight, and releases the timers. */
  readonly end: () => void
  readonly #client: KubeSender
  readonly #namespace: string
  readonly #signal: AbortSignal
  readonly #isProbe: boolean

  constructor(
    client: KubeSender,
    namespace: string,
    signal: AbortSignal | undefined,
    { isProbe = false }: { readonly isProbe?: boolean } = {},
  ) {
    const call = bindToClient(client, signal)
    const cancelTimer = startTimer(client.session.options.clock, call.end, TIME_LIMIT_MS)
    // A test may step its fake clock only up to the wait's timeout, and have a stub that never responds.
    const { setTimeout, clearTimeout } = realTimers
    const realTimer = setTimeout(call.end, TIME_LIMIT_MS)
    this.#client = client
    this.#namespace = namespace
    this.#isProbe = isProbe
    this.#signal = call.signal
    this.end = (): void => {
      cancelTimer()
      clearTimeout(realTimer)
      call.end()
    }
  }

  /** Returns the first page, or `undefined` if the read fails. The session's events report the failure. */
  async list<T>(
    apiVersion: string,
    name: string,
    selectors: Readonly<Record<string, string>>,
    { isProbe = this.#isProbe }: { readonly isProbe?: boolean } = {},
  ): Promise<T[] | undefined> {
    const signal = this.#signal
    if (signal.aborted) return undefined
    const collection = collectionPath({ apiVersion, name }, this.#namespace)
    const path = isProbe ? asProbe(collection) : collection
    const query = { ...selectors, limit: MAX_ITEMS, ...OPTIONAL_READ }
    const options = { signal, timeoutMs: Infinity, maxWaitMs: 0, consistent: true, background: true }
    try {
      const sent = this.#client.request<KubeList<T>>({ method: 'GET', path, query }, options)
      return (await abortable(sent, signal)).items.filter(Boolean)
    } catch (error) {
      if (error instanceof KubeError && error.code === 403) this.forbidden.add(name)
      return undefined
    }
  }
}
