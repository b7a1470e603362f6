import { onAbort } from '@freshread/core/apiserver'
import { onStopSignal } from './world/stop-signals.ts'

type JestHandler = (event: { readonly name: string; readonly error?: unknown }) => void

interface VitestWorker {
  readonly current?: { readonly context?: { readonly signal?: AbortSignal } }
}

let active: AbortController | undefined

/**
 * Runs `work` with an abort signal. That signal aborts when the caller's signal aborts, on Ctrl-C, when the current
 * test times out, or when another exploration starts.
 *
 * Test runners do not stop a test that has timed out. Without the abort, the exploration's fake timers would stay
 * installed during the following tests.
 */
export async function withCancellation<T>(
  signal: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  signal?.throwIfAborted()
  active?.abort(new Error('explore: stopped because another exploration started. Await each one before the next.'))
  const controller = (active = new AbortController())
  const abort = (reason: unknown): void => controller.abort(reason)
  const disposers = [
    onLaterAbort(signal, abort),
    onLaterAbort(testSignal(), abort),
    onJestFailure(abort),
    onStopSignal(abort),
  ]
  try {
    return await work(controller.signal)
  } finally {
    for (const dispose of disposers) dispose()
    if (active === controller) active = undefined
  }
}

/**
 * Calls `callback` if the signal aborts from now on. An already aborted signal is ignored, because a test's signal
 * stays aborted while its hooks run after a timeout.
 */
function onLaterAbort(signal: AbortSignal | undefined, callback: (reason: unknown) => void): () => void {
  return signal && !signal.aborted ? onAbort(signal, () => callback(signal.reason)) : () => {}
}

/**
 * Returns the current vitest test's abort signal. Importing vitest would fail in other test runners, so this reads
 * vitest's private worker state. If vitest moves that state, the test "after a test timeout" in explore.test.ts fails.
 */
function testSignal(): AbortSignal | undefined {
  return (Reflect.get(globalThis, '__vitest_worker__') as VitestWorker | undefined)?.current?.context?.signal
}

function onJestFailure(callback: (reason: unknown) => void): () => void {
  const handlers = Reflect.get(globalThis, Symbol.for('EVENT_HANDLERS')) as JestHandler[] | undefined
  const handler: JestHandler = ({ name, error }) => {
    if (name === 'test_fn_failure' || name === 'hook_failure') callback(error)
  }
  handlers?.push(handler)
  return () => void handlers?.splice(handlers.indexOf(handler), 1)
}
