import { onAbort } from '@freshread/core/apiserver'

/**
 * Returns an async iterable for a stream, because Safari's streams do not support `for await`. Leaving the loop early
 * cancels the stream. So does `signal`, which ends the loop without an error.
 */
export function iterateStream<T>(stream: ReadableStream<T>, signal?: AbortSignal): AsyncIterable<T> {
  const isIterable = Symbol.asyncIterator in stream
  // The body of a polyfill's Request can be a Node stream, which has no reader.
  const needsReader = signal !== undefined && typeof stream.getReader === 'function'
  return isIterable && !needsReader ? stream : readValues(stream, signal)
}

async function* readValues<T>(stream: ReadableStream<T>, signal?: AbortSignal): AsyncGenerator<T> {
  const reader = stream.getReader()
  const unsubscribe = signal && onAbort(signal, () => void reader.cancel(signal.reason).catch(() => undefined))
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value
  } finally {
    unsubscribe?.()
    // Cancel the stream in case the loop ended early. If the stream has already ended, this does nothing. If the stream
    // has failed, this rejects with the same error.
    await reader.cancel()
  }
}
