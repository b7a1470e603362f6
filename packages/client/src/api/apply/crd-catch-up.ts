// The server learns of a CRD through its own watch cache, so it serves a new kind, version or field shortly after the
// write. `Established` does not show when: that condition precedes discovery, and an updated CRD already has it.
import { startRealTimer, monotonicNow, startWatchdog } from '../../lib/clock.ts'
import { deadlineOf } from '../../lib/deadline.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isNewer } from '../../protocol/resource-version.ts'
import { isUndeclaredField } from '../../protocol/schema-mismatch.ts'
import { Backoff } from '../../failures/backoff.ts'
import { SINGLE_ATTEMPT } from '../../session/internal.ts'
import { KubeError, isNotFound } from '../kube-error.ts'
import { withDefaultTimeout } from '../transport/options/default-timeout.ts'
import { OPTIONAL_READ } from '../transport/request/optional-read.ts'
import { apiVersionPath, objectPath } from '../transport/request/paths.ts'
import { bindToClient } from '../transport/transport.ts'
import { CRDS } from './crd-checks.ts'
import type { CustomResourceDefinition } from './crd-established.ts'
import { identityOf } from './identity.ts'
import type { ManifestContext } from './manifest-context.ts'
import type { Manifest } from './manifests.ts'

const TIME_LIMIT_MS = 2000

type Failure = Manifest & { readonly error: unknown }

/** Waits for the server to catch up with the CRDs of one apply. All waits share one time limit, which starts now. */
export class CrdCatchUp {
  /** Ends the waits, and releases the timers. */
  readonly end: () => void
  /** Resolves when the server has the CRDs, or when the waits end. */
  readonly served: Promise<void>
  readonly #context: ManifestContext
  readonly #signal: AbortSignal
  readonly #endsAt: number

  constructor(context: ManifestContext, crds: readonly CustomResourceDefinition[]) {
    const { client, call, signal } = context
    const { clock } = client.session.options
    const { timeoutMs = Infinity } = withDefaultTimeout(client, call)
    // If the signal's deadline is known, leave half of the time for the remaining objects.
    const limitMs = Math.min(TIME_LIMIT_MS, timeoutMs, (deadlineOf(signal)?.remainingMs() ?? Infinity) / 2)
    const bound = bindToClient(client, signal)
    // Use a watchdog timer, which the mock server's `explore()` ignores. An ordinary timer would shift the timer
    // numbers in users' saved schedules. Under `explore()` the watchdog never fires, so `#pause` also checks the time.
    const stops = [startWatchdog(clock, bound.end, limitMs), startRealTimer(bound.end, TIME_LIMIT_MS), bound.end]
    this.end = () => stops.forEach((stop) => stop())
    this.#context = context
    this.#signal = bound.signal
    this.#endsAt = monotonicNow(clock) + limitMs
    this.served = this.#waitUntilServed(crds)
  }

  /**
   * Runs after every object has been sent once. Waits for the CRDs, and retries the objects that a previous schema may
   * have rejected. Returns the failures that remain.
   *
   * @param manifests the objects whose CRD has been updated
   */
  async finish(
    failures: readonly Failure[],
    manifests: readonly Manifest[],
    apply: (manifest: Manifest, call: ManifestContext['call']) => Promise<void>,
  ): Promise<Failure[]> {
    await this.served
    const { call, signal, namespace } = this.#context
    // If the input repeats an object, retry only its last document, which an earlier one must not overwrite.
    const keyOf = ({ object }: Manifest): string =>
      identityOf({ ...object, metadata: { namespace, ...object.metadata } })
    const candidates = [...new Map(manifests.map((manifest) => [keyOf(manifest), manifest])).values()]
    const remaining = new Map(failures.map((failure) => [failure.position, failure]))
    const isRejected = ({ position }: Manifest): boolean => isSchemaError(remaining.get(position)?.error)
    const backoff = this.#backoff()
    // Always retry at least once, even if writing the other objects has used up the time limit.
    do {
      for (const manifest of candidates.filter(isRejected)) {
        try {
          await apply(manifest, { ...call, waitForServerMs: 0 })
          remaining.delete(manifest.position)
        } catch (error) {
          if (!signal?.aborted) remaining.set(manifest.position, { ...manifest, error })
          if (this.#signal.aborted && !isSchemaError(error)) break
        }
      }
    } while (candidates.some(isRejected) && (await this.#pause(backoff)))
    // Rethrow the caller's abort, unless it is a timeout. Every object has been sent by now, so after a timeout the
    // results can still be returned.
    if (fieldsOf(signal?.reason).name !== 'TimeoutError') signal?.throwIfAborted()
    return [...remaining.values()]
  }

  /** Waits until the watch cache has the CRDs, and discovery lists their served versions. Never rejects. */
  async #waitUntilServed(crds: readonly CustomResourceDefinition[]): Promise<void> {
    // The cache receives writes in order, so one read of the newest CRD waits for all of them.
    let newest: KubeObject['metadata']
    for (const { metadata } of crds) if (isNewer(metadata?.resourceVersion, newest?.resourceVersion)) newest = metadata
    if (!newest?.name) return
    const path = objectPath(CRDS, '', newest.name)
    const isDeleted = await this.#read(path, newest.resourceVersion).then(() => false, isNotFound)
    const plurals = new Map<string, string[]>()
    for (const { spec } of isDeleted ? [] : crds) {
      for (const { name, served } of spec?.versions ?? []) {
        const apiVersion = `${spec.group}/${name}`
        if (served) plurals.set(apiVersion, [...(plurals.get(apiVersion) ?? []), spec.names?.plural])
      }
    }
    const polls = [...plurals].map(async ([apiVersion, names]) => {
      const backoff = this.#backoff()
      while (await this.#lacksAny(apiVersion, names)) if (!(await this.#pause(backoff))) break
    })
    await Promise.all(polls)
  }

  /**
   * Whether any of `plurals` is still missing from discovery.
   *
   * The response is not cached. Caching it would remove a later request, which would shift the request numbers in
   * users' saved `explore()` schedules.
   */
  async #lacksAny(apiVersion: string, plurals: readonly string[]): Promise<boolean> {
    try {
      const { resources } = await this.#read<{ resources: { name: string }[] }>(apiVersionPath(apiVersion))
      return plurals.some((plural) => !resources.some(({ name }) => name === plural))
    } catch (error) {
      return isNotFound(error)
    }
  }

  async #read<T>(path: string, resourceVersion?: string): Promise<T> {
    this.#signal.throwIfAborted()
    return this.#context.client.request<T>(
      { method: 'GET', path, query: { resourceVersion, ...OPTIONAL_READ } },
      { ...SINGLE_ATTEMPT, signal: this.#signal, timeoutMs: Infinity, background: true },
    )
  }

  #backoff(): Backoff {
    return new Backoff({ initialMs: 25, maxMs: 400 }, { clock: this.#context.client.session.options.clock })
  }

  /** Waits before another attempt. Returns false at once if the time is up. */
  async #pause(backoff: Backoff): Promise<boolean> {
    const { client } = this.#context
    if (this.#signal.aborted || monotonicNow(client.session.options.clock) >= this.#endsAt) return false
    await backoff.wait(undefined, this.#signal).catch(() => {})
    return true
  }
}

function isSchemaError(error: unknown): boolean {
  if (!(error instanceof KubeError)) return false
  // A webhook or an admission policy can also respond with 422, but its message starts differently.
  if (error.code === 422) return /^\S+ "[^"]*" is invalid/.test(error.status?.message ?? '')
  return isUndeclaredField(error.code, error.status)
}
