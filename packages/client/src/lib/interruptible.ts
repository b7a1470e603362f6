import { inheritDeadline } from './deadline.ts'
import { onAbort, checkedSignal } from './signal.ts'
import { type LinkedSignal, anySignal } from './any-signal.ts'
import { withCallerStack } from './caller-stack.ts'

/**
 * Returns a generator whose `return()` aborts its work immediately, and resolves a pending `next()` as done. A plain
 * generator queues `return()` behind that `next()`, which may never settle on a quiet stream.
 *
 * @param iterate receives a signal that aborts with `callerSignal`, or when the reader ends the generator
 * @param abortedBy the caller's signal, if `iterate` listens to it directly. Its abort reason is rethrown unchanged
 */
export function interruptible<T>(
  callerSignal: AbortSignal | undefined,
  iterate: (signal: AbortSignal) => AsyncIterable<T>,
  abortedBy: AbortSignal | undefined = callerSignal,
): AsyncGenerator<T, void, undefined> {
  const readerDone = new AbortController()
  async function* run(): AsyncGenerator<T, void, undefined> {
    const { signal, release } = linkSignals(callerSignal, readerDone.signal)
    try {
      yield* iterate(signal)
    } catch (error) {
      if (!readerDone.signal.aborted) throw withCallerStack(error, abortedBy)
    } finally {
      release()
    }
  }
  const generator = run()
  const finish = generator.return.bind(generator)
  generator.return = (value) => {
    readerDone.abort()
    return finish(value)
  }
  // Make `throw()` interrupt too, because `Readable.from()` calls it to end its source after an error.
  generator.throw = async (error: unknown) => {
    await generator.return()
    throw error
  }
  return generator
}

/** Wraps `source` so that its iterator's `return()` is called as soon as the signal aborts. */
export function endedBy<T>(readerDone: AbortSignal, source: AsyncIterable<T>): AsyncIterable<T> {
  // A test's stub may return an array.
  if (!(Symbol.asyncIterator in source)) return source
  const iterator = source[Symbol.asyncIterator]()
  onAbort(readerDone, () => void iterator.return?.().catch(() => {}))
  return { [Symbol.asyncIterator]: () => iterator }
}

/** Combines two signals into one that aborts when either does. The result inherits the deadline of `callerSignal`. */
export function linkSignals(callerSignal: AbortSignal | undefined, own: AbortSignal): LinkedSignal {
  const caller = checkedSignal(callerSignal)
  const linked = anySignal([caller, own])
  inheritDeadline(linked.signal, caller)
  return linked
}
