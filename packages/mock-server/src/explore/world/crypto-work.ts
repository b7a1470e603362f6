import type { Replace } from './seeded-crypto.ts'

type AnyFunction = (...args: unknown[]) => unknown

const nodeCrypto = globalThis.process?.getBuiltinModule?.('node:crypto')

/** The functions of `node:crypto` that run in the thread pool when they are called with a callback. */
const THREADED = ['generateKey', 'generateKeyPair', 'generatePrime', 'hkdf', 'pbkdf2', 'scrypt', 'sign', 'verify']

/**
 * Wraps the asynchronous crypto functions, and passes each operation's promise to `onWork`. Virtual time can then wait
 * for the operation to finish.
 */
export function observeCryptoWork(replace: Replace, onWork: (work: Promise<unknown>) => void): void {
  // Wrap with a Proxy, because a plain wrapper function would lose the properties that `promisify` reads.
  const wrap = (owner: object, name: string, apply: ProxyHandler<AnyFunction>['apply'] & {}): void => {
    const real: unknown = Reflect.get(owner, name)
    if (typeof real === 'function') replace(owner, name, new Proxy(real as AnyFunction, { apply }))
  }
  // Browsers have no `subtle` in an insecure context.
  const subtle: object = crypto.subtle ?? {}
  for (const name in subtle) {
    wrap(subtle, name, (real, self, args) => {
      const work = Reflect.apply(real, self, args) as Promise<unknown>
      onWork(work)
      return work
    })
  }
  for (const name of THREADED) {
    wrap(nodeCrypto ?? {}, name, (real, self, args: unknown[]) => {
      const callback = args.at(-1)
      if (typeof callback !== 'function') return Reflect.apply(real, self, args)
      let finish: (results: unknown[]) => void
      const work = new Promise<unknown[]>((resolve) => (finish = resolve))
      real(...args.slice(0, -1), (...results: unknown[]) => {
        finish(results)
        callback(...results)
      })
      return onWork(work)
    })
  }
}
