import { inheritDeadline } from './deadline.ts'
import { onAbort, standardSignal } from './signal.ts'
import { type LinkedSignal, anySignal } from './any-signal.ts'
import { withCallerStack } from './caller-stack.ts'

/**
 * Returns a generator that aborts its work as soon as its reader ends it. A plain generator queues `return()` behind a
 * pending `next()`, which may never settle on a quiet stream. Here, that `next()` reports the end.
 *
 * @param iterate receives a signal that aborts with `callerSignal`, or when the reader leaves
 * @param abortedBy the caller's signal, if `iterate` follows it by itself
 */
export function interruptible<T>(
  callerSignal: AbortSignal | undefined,
  iterate: (signal: AbortSignal) => AsyncIterable<T>,
  abortedBy: AbortSignal | undefined = callerSignal,
): AsyncGenerator<T, void, undefined> {
  const left = new AbortController()
  async function* run(): AsyncGenerator<T, void, undefined> {
    const { signal, release } = linkSignals(callerSignal, left.signal)
    try {
      yield* iterate(signal)
    } catch (error) {
      if (!left.signal.aborted) throw withCallerStack(error, abortedBy)
    } finally {
      release()
    }
  }
  const generator = run()
  const finish = generator.return.bind(generator)
  generator.return = (value) => {
    left.abort()
    return finish(value)
  }
  // `Readable.from()` ends its source this way after an error.
  generator.throw = async (error: unknown) => {
    await generator.return()
    throw error
  }
  return generator
}

/** Passes the end of an iteration on to the interruptible source that it reads. */
export function endedBy<T>(left: AbortSignal, source: AsyncIterable<T>): AsyncIterable<T> {
  // A test's stub may return an array.
  if (!(Symbol.asyncIterator in source)) return source
  const iterator = source[Symbol.asyncIterator]()
  onAbort(left, () => void iterator.return?.().catch(() => {}))
  return { [Symbol.asyncIterator]: () => iterator }
}

/** Returns a signal that has the caller's deadline, and aborts with either signal until it is released. */
export function linkSignals(callerSignal: AbortSignal | undefined, own: AbortSignal): LinkedSignal {
  const caller = standardSignal(callerSignal)
  const linked = anySignal([caller, own])
  inheritDeadline(linked.signal, caller)
  return linked
}
