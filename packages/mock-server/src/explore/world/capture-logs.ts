import { isError, messageOf } from '@freshread/core/apiserver'

/** The diagnostics channel on which the client's Controller publishes every exception from `reconcile`, logged or not. */
const RECONCILE_ERRORS = 'freshread:reconcile:error'

const MAX_LINE_LENGTH = 300

/**
 * Captures warnings, logged errors and exceptions from `reconcile`, and passes them to `onLine`. Injected faults cause
 * such output in most runs, so the console shows it only if `alsoPrint` is true. Capturing stops when the returned
 * function is called or `signal` aborts.
 */
export function captureLogs(onLine: (text: string) => void, alsoPrint: boolean, signal: AbortSignal): () => void {
  const original = { warn: console.warn, error: console.error }
  const emit = (text: string): void => onLine(text.replaceAll(/\s+/g, ' ').slice(0, MAX_LINE_LENGTH))
  let lastException: string | undefined
  const onReconcileError = (message: unknown): void => {
    const { key, error } = message as { key: string; error: unknown }
    lastException = messageOf(error)
    emit(`reconcile ${key} throws: ${stringify(error)}`)
  }
  signal.throwIfAborted()
  for (const level of ['warn', 'error'] as const) {
    console[level] = (...args: unknown[]) => {
      const text = args.map(stringify).join(' ')
      if (!lastException || !text.includes(lastException)) emit(`console.${level}: ${text}`)
      lastException = undefined
      if (alsoPrint) original[level].apply(console, args)
    }
  }
  const channel = globalThis.process?.getBuiltinModule?.('node:diagnostics_channel').channel(RECONCILE_ERRORS)
  channel?.subscribe(onReconcileError)
  const stop = (): void => {
    Object.assign(console, original)
    channel?.unsubscribe(onReconcileError)
    signal.removeEventListener('abort', stop)
  }
  signal.addEventListener('abort', stop)
  return () => void (signal.aborted || stop())
}

function stringify(value: unknown): string {
  if (typeof value !== 'object' || isError(value)) return String(value)
  try {
    return JSON.stringify(value, (_, part: unknown) => (isError(part) ? String(part) : part))
  } catch {
    return '[object]'
  }
}
