const hooks = globalThis.process?.getBuiltinModule?.('node:async_hooks')
const exploration = hooks && new hooks.AsyncLocalStorage<AbortSignal>()

/**
 * Wraps `work` so that it, and everything that it starts, counts as part of an exploration. An abort restores the real
 * timers before the program has stopped, so the timers that it starts from then on are cancelled when `work` ends.
 * Otherwise its informers would reconnect forever, and keep the process alive.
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
      // Unreferenced timers may be shared, like those of Node's HTTP modules.
      for (const timer of timers) if (timer.hasRef()) timer.close()
    }
  }
}

/** Whether the caller was started outside an exploration, like a socket of an earlier test. Always false in browsers. */
export function isBackgroundWork(): boolean {
  return exploration !== undefined && exploration.getStore() === undefined
}
