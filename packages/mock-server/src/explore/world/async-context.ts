const hooks = globalThis.process?.getBuiltinModule?.('node:async_hooks')
const exploration = hooks && new hooks.AsyncLocalStorage<AbortSignal>()

/**
 * Wraps `work` so that it, and everything that it starts, counts as part of an exploration.
 *
 * An abort restores the real timers before the program under test has stopped, so the program can still start real
 * timers. Its informers would then reconnect forever, and keep the process alive. This function therefore cancels those
 * timers when `work` ends.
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
      // Do not cancel unref'd timers, because other code may share them. Node's HTTP modules have such timers.
      for (const timer of timers) if (timer.hasRef()) timer.close()
    }
  }
}

/**
 * Whether the calling code runs outside the exploration's async context. An example is a socket callback that is left
 * over from an earlier test. Always false in browsers.
 */
export function isBackgroundWork(): boolean {
  return exploration !== undefined && exploration.getStore() === undefined
}
