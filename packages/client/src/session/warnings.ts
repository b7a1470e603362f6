import { isNewWarning } from '../lib/logged-warnings.ts'
import { clusterKey } from '../protocol/cluster.ts'
import { type HeaderLookup, parseWarnings } from '../protocol/headers.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import { secretRedactor } from '../protocol/redaction.ts'
import type { SessionEmitter } from './session-events.ts'

export type Warn = (message: string) => void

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
  const areNew = [warn, originals.get(session) ?? session].map((scope) => isNewWarning(scope, key))
  if (areNew.every(Boolean)) warn(message)
}

/** The part of a session that logs warnings. */
export interface WarningSession {
  readonly options: { readonly warn: Warn }
}

/** Logs a message about a caller's mistake once, if there is one. */
export function warnOfMistake(session: WarningSession, message: string | undefined): void {
  if (message) warnOnce(session, session.options.warn, message, message)
}

/** Stops `warnOnce` from logging a warning, because the session has logged another with the same remedy. */
export function skipWarning(session: object, key: string): void {
  warnOnce(session, () => {}, key, '')
}

/** Emits each distinct `Warning` header of a cluster once, or logs it if the session has no listener. */
export class WarningReporter {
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
      if (!isNewWarning(this, key) || this.#session.emit('warning', { request, message })) continue
      warnOnce(this.#session, this.#warn, key, `Kubernetes warning (${request.verb} ${request.resource}): ${message}`)
    }
  }
}
