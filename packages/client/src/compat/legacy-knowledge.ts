import { type Clock, monotonicNow } from '../lib/clock.ts'
import { instantNow } from '../lib/instant.ts'
import { lastSequence } from '../lib/sequence.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import type { Metadata } from '../session/observe-stream.ts'
import { SUSPENSION_MS } from '../session/tracker/cache-health.ts'
import { type ResourceScope, type Scope, addressOf } from '../session/tracker/scope-tree.ts'
import type { Baseline, VersionTracker } from '../session/tracker/version-tracker.ts'

/** The tracker's state when a request was sent. */
export interface Moment {
  readonly at: number
  /** The minimum version of the response: `''` for a consistent read, `undefined` for any. */
  readonly needed?: string | undefined
  readonly version?: string | undefined
  readonly uid?: unknown
  readonly isCurrent?: boolean
}

/** A copy of the tracker's state for one server, resource, namespace or object. */
interface Known {
  readonly parts: Map<string, Known>
  readonly version?: string | undefined
  readonly uid?: unknown
  readonly pin?: string | undefined
  readonly written?: string | undefined
}

export interface Lag {
  refusesPins: boolean
  isExpected(version: string | undefined, now: number): boolean
  refused(version: string, now: number, hintMs: number, sentAt?: number): boolean
  answered(version: string | undefined): void
}

/** Implements the deprecated `session.knowledge`, which exposes the version tracker under its old method names. */
export class LegacyKnowledge {
  readonly #tracker: VersionTracker
  readonly #clock: Clock

  constructor(tracker: VersionTracker, clock: Clock) {
    this.#tracker = tracker
    this.#clock = clock
  }

  get time(): number {
    return lastSequence()
  }

  get servers(): Map<string, Known> {
    const { scopes } = this.#tracker
    const servers = new Map<string, Known>()
    for (const address of scopes.resources()) {
      const server = servers.get(address.cluster) ?? { parts: new Map() }
      server.parts.set(address.resource, copyScope(scopes.resolve(address).resource))
      servers.set(address.cluster, server)
    }
    return servers
  }

  /** Returns the state at each level of a `[server, resource, namespace, name]` path, deepest level first. */
  place(path: readonly string[]): Known[] {
    const scopes: Known[] = []
    for (const key of path) scopes.unshift((scopes[0]?.parts ?? this.servers).get(key) ?? { parts: new Map() })
    return scopes
  }

  moment(request: RequestInfo): Moment {
    const address = addressOf(request)
    const { tick: at, version, uid } = this.#tracker.baseline(address, instantNow(this.#clock), false)
    const required = this.#tracker.requiredFreshness(address)
    if (required.kind === 'any') return { at, version, uid }
    const now = monotonicNow(this.#clock)
    const isPinned =
      required.kind === 'at-least' && !this.#tracker.health.report(address, required.version, now).isSuspended
    return { at, version, uid, needed: isPinned ? required.version : '' }
  }

  changed(request: RequestInfo, name: string = request.name): void {
    this.#tracker.recordChange({ ...addressOf(request), name })
  }

  saw(request: RequestInfo, metadata: Metadata, sent?: Moment): void {
    this.#tracker.recordRead(request, metadata, sent && this.#baseline(request, sent))
  }

  isRewound(request: RequestInfo, expected: string | undefined, found: unknown): boolean {
    return this.#tracker.detectRewind(
      request,
      this.#baseline(request, { at: this.time, version: expected }),
      String(found),
    )
  }

  handedOut(request: RequestInfo): () => void {
    return this.#tracker.recordPendingList(addressOf(request))
  }

  wasBehind(request: RequestInfo, version: string): boolean {
    return this.#tracker.health.recordFailedPin(addressOf(request), version, monotonicNow(this.#clock))
  }

  lagOf(request: RequestInfo): Lag {
    const { health, scopes } = this.#tracker
    const address = addressOf(request)
    const { resource } = scopes.resolve(address)
    const clock = this.#clock
    const toMonotonic = (wall: number): number => wall - clock.now() + monotonicNow(clock)
    return {
      get refusesPins() {
        return monotonicNow(clock) - resource.pinRejectedAt <= SUSPENSION_MS
      },
      set refusesPins(value) {
        resource.pinRejectedAt = value ? Infinity : -Infinity
      },
      isExpected(version, wall) {
        if (version === undefined) return false
        const now = toMonotonic(wall)
        const { admission } = health.report(address, version, now)
        if (admission === 'probe') health.record(address, { kind: 'probe-sent', version, sentAt: now }, now)
        return admission === 'bypass'
      },
      refused(version, wall, retryAfterMs, sentAt = wall) {
        const now = toMonotonic(wall)
        const { isBehind } = health.report(address, version, now)
        health.record(address, { kind: 'missed', version, sentAt: toMonotonic(sentAt), retryAfterMs }, now)
        return isBehind
      },
      answered(version) {
        const now = monotonicNow(clock)
        if (version) health.record(address, { kind: 'caught-up', version, sentAt: now }, now)
      },
    }
  }

  clear(server?: string): void {
    this.#tracker.scopes.clear(server)
  }

  #baseline(request: RequestInfo, { at: tick, version, uid, isCurrent = false }: Moment): Baseline {
    return { ...this.#tracker.baseline(addressOf(request), instantNow(this.#clock), isCurrent), tick, version, uid }
  }
}

function copyScope({ children, version, uid, pin, newestObjectVersion }: Scope & Partial<ResourceScope>): Known {
  // Skip keys that contain a slash. They hold data for reads from views, and do not name a namespace or object.
  const named = [...children].filter(([key]) => !key.includes('/'))
  const parts = new Map(named.map(([key, child]) => [key, copyScope(child)]))
  return { parts, version, uid, pin, written: newestObjectVersion }
}
