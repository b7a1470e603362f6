import { isBackgroundWork } from './async-context.ts'

const SIGNALS: readonly (string | symbol)[] = ['SIGINT', 'SIGTERM']

/**
 * Calls `stop` on SIGINT or SIGTERM. The program under test may handle these signals itself, as `runOperator` does.
 * Without this function, a signal would then end only the current run, and the exploration would continue.
 *
 * Once a signal has a listener, that signal can no longer kill a Node process that is stuck in an endless loop. This
 * function therefore adds its listener only when the program adds one.
 *
 * @returns a function that removes the listeners. If a signal was received and no other handler exists, that function
 * also ends the process.
 */
export function onStopSignal(stop: (reason: Error) => void): () => void {
  const { process } = globalThis
  if (typeof process?.prependListener !== 'function') return () => {}
  const listeners = new Map<NodeJS.Signals, (...args: unknown[]) => void>()
  let unhandled: NodeJS.Signals | undefined

  const onNewListener = (event: string | symbol): void => {
    const name = event as NodeJS.Signals
    if (!SIGNALS.includes(event) || listeners.has(name)) return
    const isHandledElsewhere = process.listenerCount(name) > 0
    const listener = (_name: unknown, number?: unknown): void => {
      // Node passes a signal number only for a real signal. The code under test may also call `process.emit` to test
      // its own shutdown, and that must not stop the exploration.
      const isReal = typeof number === 'number'
      if (!isReal && !isBackgroundWork()) return
      if (isReal && !isHandledElsewhere) unhandled = name
      // Remove this listener, so that a second signal can end the process even if the exploration fails to stop.
      process.off(name, listener)
      stop(new Error(`explore: stopped by ${name}`))
    }
    listeners.set(name, listener)
    process.prependListener(name, listener)
  }

  process.on('newListener', onNewListener)
  return () => {
    process.off('newListener', onNewListener)
    for (const [name, listener] of listeners) process.off(name, listener)
    if (unhandled && process.listenerCount(unhandled) === 0) process.kill(process.pid, unhandled)
  }
}
