import { codedError } from '../../lib/coded-error.ts'
import { onAbort, standardSignal } from '../../lib/signal.ts'

/** Whether a client is open. Closing a client also closes the clients derived from it, but not its parent. */
export class Lifetime {
  readonly #closed = new AbortController()
  /** This client's signal and its ancestors'. A parent holds no reference to its children, so they need no closing. */
  readonly #signals: readonly AbortSignal[]

  constructor(parent?: Lifetime) {
    this.#signals = [this.#closed.signal, ...(parent ? parent.#signals : [])]
  }

  get isOriginal(): boolean {
    return this.#signals.length === 1
  }

  close(): void {
    this.#closed.abort()
  }

  throwIfClosed(): void {
    if (this.#signals.some(({ aborted }) => aborted)) throw closedError()
  }

  /** Returns a signal that aborts with the caller's or when the client closes, until `release` is called. */
  follow(callerSignal: AbortSignal | undefined): { readonly signal: AbortSignal; readonly release: () => void } {
    const controller = new AbortController()
    const given = standardSignal(callerSignal)
    const removers: (() => void)[] = []
    const release = (): void => removers.forEach((remove) => remove())
    const abort = (reason: unknown): void => {
      release()
      controller.abort(reason)
    }
    removers.push(
      onAbort(given, () => abort(given?.reason)),
      ...this.#signals.map((signal) => onAbort(signal, () => abort(closedError()))),
    )
    return { signal: controller.signal, release }
  }
}

export function isClientClosed(error: unknown): error is Error {
  return (error as { code?: unknown } | undefined)?.code === 'ERR_CLIENT_CLOSED'
}

export function closedError(): Error {
  return codedError(
    'ERR_CLIENT_CLOSED',
    'The client is closed; call close() after its last use, or create a new client',
  )
}
