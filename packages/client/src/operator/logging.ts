import type { ControllerLog } from '../controller/supervision.ts'
import type { Logger } from '../lib/logger.ts'
import { messageOf } from '../lib/platform.ts'
import { type WarningSession, logWarning, shareLoggedWarnings } from '../lib/warnings.ts'
import type { FreshReadSession, SessionEvents } from '../session/index.ts'

export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const

/**
 * Wraps a logger and its children so that they never throw. The logger's first failure is reported through the
 * session's original `warn` function. The options are copied now, before `redirectWarnings` routes `warn` to the
 * logger.
 */
export function guardLogger(root: Logger, session: WarningSession): Logger {
  const fallback = { options: { ...session.options } }
  let hasFailed = false
  const onFailure = (error: unknown): void => {
    if (!hasFailed)
      logWarning(fallback, 'failed logger', `the logger failed, so entries may be missing: ${messageOf(error)}`, error)
    hasFailed = true
  }
  const guard = (logger: Logger): Logger => {
    const log = (level: (typeof LOG_LEVELS)[number], args: Parameters<Logger['info']>): void => {
      try {
        // A hand-written logger may be asynchronous.
        Promise.resolve(logger[level](...args)).catch(onFailure)
      } catch (error) {
        onFailure(error)
      }
    }
    const child = (...args: Parameters<Logger['child']>): Logger => {
      try {
        return guard(logger.child(...args))
      } catch (error) {
        onFailure(error)
        return guarded
      }
    }
    const guarded: Logger = {
      debug: (...args) => log('debug', args),
      info: (...args) => log('info', args),
      warn: (...args) => log('warn', args),
      error: (...args) => log('error', args),
      child,
    }
    // Keeps the logger's other members, such as pino's `trace` and `level`.
    return Object.setPrototypeOf(guarded, logger) as Logger
  }
  return guard(root)
}

/** Sends a session's warnings to `logger` instead of its `warn` function. Returns a function that undoes this. */
export function redirectWarnings(session: FreshReadSession, logger: Logger): () => void {
  const options: { warn(message: string): void } = session.options
  const original = options.warn
  let isActive = true
  // Fall back to the original `warn` after the redirect ends. An elector or another operator may still hold this
  // wrapper.
  const warn = (message: string): void => (isActive ? logger.warn({}, message) : original(message))
  const onServerWarning: SessionEvents['warning'] = ({ request: { verb, resource }, message }) => {
    const withFields = { options: { warn: (line: string) => logger.warn({ verb, resource }, line) } }
    shareLoggedWarnings(withFields, session)
    logWarning(withFields, 'server', `Kubernetes warning: ${message}`)
  }
  options.warn = warn
  session.on('warning', onServerWarning)
  return () => {
    isActive = false
    if (options.warn === warn) options.warn = original
    session.off('warning', onServerWarning)
  }
}

/** Where one controller's reconciles and failures are logged. */
export function controllerLog(controller: string, logger: Logger | undefined): ControllerLog {
  return {
    loggerFor: (key) => logger?.child({ controller, key }),
    onFailure({ error, key, warning }, session) {
      if (logger) {
        logger.error({ err: error, controller, ...(key && { key }) }, warning ?? `a watch fails: ${messageOf(error)}`)
      } else if (warning && session) {
        // A failure without a key comes from a watch, not from the user's code, so its stack is omitted.
        if (key) logWarning(session, 'failed reconcile', `${warning} (controller ${controller})`, error)
        else logWarning(session, 'controller source', warning)
      }
    },
  }
}

/** Logs the failure of a function that the user passed as an option. */
export function logFailure(logger: Logger | undefined, session: WarningSession, message: string, error: unknown): void {
  if (logger) logger.error({ err: error }, message)
  else logWarning(session, 'failed callback', message, error)
}
