import { LruMap } from '../lib/lru-map.ts'
import { clusterKey } from '../protocol/cluster.ts'
import { type HeaderLookup, parseWarnings } from '../protocol/headers.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { secretRedactor } from '../protocol/redaction.ts'
import type { SessionEmitter } from './session-events.ts'

const MAX_REMEMBERED = 256

export type Warn = (message: string) => void

/** The warnings that have been logged, by `warn` function and by original session. */
const logged = new WeakMap<object, LruMap<true>>()
const originals = new WeakMap<object, object>()

/** Stops `session` from logging a warning that `original`, or another session that shares with it, has logged. */
export function shareLoggedWarnings(session: object, original: object): void {
  originals.set(session, original)
}

/**
 * Calls `warn` unless a warning with this key has been logged. A service may create a session for each request, so this
 * also counts the sessions that have the same `warn` function or the same original.
 */
export function warnOnce(session: object, warn: Warn, key: string, message: string): void {
  let isNew = true
  for (const owner of [warn, originals.get(session) ?? session]) {
    const keys = logged.get(owner) ?? new LruMap<true>(MAX_REMEMBERED)
    logged.set(owner, keys)
    if (keys.get(key)) isNew = false
    keys.set(key, true)
  }
  if (isNew) warn(message)
}

/** Stops `warnOnce` from logging a warning, because the session has logged another with the same remedy. */
export function skipWarning(session: object, key: string): void {
  warnOnce(session, () => {}, key, '')
}

/** Emits each distinct `Warning` header of a cluster once, or logs it if the session has no listener. */
export class WarningReporter {
  readonly #reported = new LruMap<true>(MAX_REMEMBERED)
  readonly #session: SessionEmitter
  readonly #warn: Warn

  constructor(session: SessionEmitter, warn: Warn) {
    this.#session = session
    this.#warn = warn
  }

  /** @param body the request's body, because a warning may quote the values of a Secret in it */
  report(request: RequestInfo, headers: HeaderLookup, body?: unknown): void {
    const messages = parseWarnings(headers)
    const redact = messages.length > 0 ? secretRedactor(request, body) : undefined
    for (const message of redact ? messages.map(redact) : messages) {
      const key = `${clusterKey(request)} ${message}`
      if (this.#reported.get(key)) continue
      this.#reported.set(key, true)
      if (this.#session.emit('warning', { request, message })) continue
      warnOnce(this.#session, this.#warn, key, `Kubernetes warning (${request.verb} ${request.resource}): ${message}`)
    }
  }
}
