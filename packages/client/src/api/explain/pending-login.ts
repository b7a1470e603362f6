import type { HttpTransport } from '../../adapters/http-transport.ts'
import { lastFailureOf, setMessage, withLastFailure } from '../../lib/timeout-error.ts'
import { isTimeout } from '../../retry/classify.ts'

/** Adds a pending login to the message of one of our timeouts. An earlier attempt's error remains its `cause`. */
export function mentionLogin(reason: unknown, transport: Pick<HttpTransport, 'pendingLogin'>): void {
  const login = isTimeout(reason) && transport.pendingLogin?.()
  if (!login) return
  const text = `${login} has not finished; complete the login, or raise "timeoutMs"`
  const timeout = withLastFailure(reason as Error, new Error(text))
  if (lastFailureOf(timeout) !== undefined && !timeout.message.includes(text))
    setMessage(timeout, `${timeout.message}. ${text}`)
}
