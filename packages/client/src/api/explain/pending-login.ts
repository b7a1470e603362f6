import { lastFailureOf, setMessage, withLastFailure } from '../../lib/timeout-error.ts'
import { isTimeout } from '../../failures/classify.ts'

export function describePendingLogin(login: string): string {
  return `${login} has not finished; complete the login`
}

/** Adds a pending login to the message of one of our timeouts. An earlier attempt's error remains its `cause`. */
export function mentionLogin(reason: unknown, login: string | undefined): void {
  if (!login || !isTimeout(reason)) return
  const text = `${describePendingLogin(login)}, or raise "timeoutMs"`
  const timeout = withLastFailure(reason as Error, new Error(text))
  if (lastFailureOf(timeout) !== undefined && !timeout.message.includes(text))
    setMessage(timeout, `${timeout.message}. ${text}`)
}
