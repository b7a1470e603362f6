const hooks = globalThis.process?.getBuiltinModule?.('node:async_hooks')
const exploration = hooks && new hooks.AsyncLocalStorage<AbortSignal>()

/**
 * Wraps `work` so that it, and everything that it starts, counts as part of an exploration.
 *
 * An abort restores the real timers before the program under test has stopped. Any real timer that the program starts
 * after that is cancelled when `work` ends. Otherwise its informers would reconnect forever, and keep the process
 * alive.
 */
export function inExploration<R>(work: (signal: AbortSignal) => Promise<R>): (signal: AbortSignal) => Promise<R> {
  if (!exploration) return work
  return async (signal) => {
    const timers: NodeJS.Timeout[] = []
    const hook = hooks.createHook({
      init(_id, type, _triggerId, resource) {
        if (type === 'Timeout' && exploration.getStore() === signal) timers.push(resource as NodeJS.Timeout)
      },
    })
    const collect = (): void => void hook.enable()
    signal.addEventListener('abort', collect)
    try {
      return await exploration.run(signal, work, signal)
    } finally {
      signal.removeEventListener('abort', collect)
      hook.disable()
      // Leave unref'd timers alone, because they may be shared with other code, as those of Node's HTTP modules are.
      for (const timer of timers) if (timer.hasRef()) timer.close()
    }
  }
}

/**
 * Whether the calling code runs outside the exploration's async context, as a socket callback from an earlier test
 * does. Always false in browsers.
 */
export function isBackgroundWork(): boolean {
  return exploration !== undefined && exploration.getStore() === undefined
}
