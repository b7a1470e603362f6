import { transferableAbortController } from 'node:util'
import { FetchRequest } from '@mswjs/interceptors'

/**
 * Makes MSW's request class accept jsdom's abort signals. Returns a function that undoes the change.
 *
 * The jsdom environment of vitest 3 and older replaces `AbortController` but keeps Node's `Request`.
 * That class rejects jsdom's signals, and MSW creates every intercepted request with one. This function therefore gives
 * MSW's class a base class that converts the signal.
 */
export function acceptForeignSignals(): () => void {
  const Base = Object.getPrototypeOf(FetchRequest) as typeof Request
  if (acceptsGlobalSignal(Base)) return () => undefined
  const Converting = new Proxy(Base, {
    construct: (_, [input, init]: ConstructorParameters<typeof Request>, newTarget) =>
      Reflect.construct(Base, [input, init?.signal ? { ...init, signal: follow(init.signal) } : init], newTarget),
  })
  Object.setPrototypeOf(FetchRequest, Converting)
  return () => void Object.setPrototypeOf(FetchRequest, Base)
}

function acceptsGlobalSignal(Class: typeof Request): boolean {
  try {
    return !new Class('http://localhost', { signal: new AbortController().signal }).signal.aborted
  } catch {
    return false
  }
}

/** Returns a native Node signal that aborts when `signal` does. */
function follow(signal: AbortSignal): AbortSignal {
  const controller = transferableAbortController()
  if (signal.aborted) controller.abort(signal.reason)
  else signal.addEventListener('abort', () => controller.abort(signal.reason), { once: true })
  return controller.signal
}
