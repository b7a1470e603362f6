const hooks = globalThis.process?.getBuiltinModule?.('node:async_hooks')
const exploration = hooks && new hooks.AsyncLocalStorage<true>()

/** Wraps `work` so that it, and everything that it starts, counts as part of an exploration. */
export function inExploration<A, R>(work: (argument: A) => R): (argument: A) => R {
  return (argument) => (exploration ? exploration.run(true, work, argument) : work(argument))
}

/** Whether the caller was started outside an exploration, like a socket of an earlier test. Always false in browsers. */
export function isBackgroundWork(): boolean {
  return exploration !== undefined && exploration.getStore() === undefined
}
