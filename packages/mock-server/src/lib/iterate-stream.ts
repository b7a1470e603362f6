/**
 * Returns an async iterable for a stream, because Safari's streams do not support `for await`. Leaving the loop early
 * cancels the stream.
 */
export function iterateStream<T>(stream: ReadableStream<T>): AsyncIterable<T> {
  const isIterable = Symbol.asyncIterator in stream
  return isIterable ? stream : readValues(stream)
}

async function* readValues<T>(stream: ReadableStream<T>): AsyncGenerator<T> {
  const reader = stream.getReader()
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value
  } finally {
    // Cancel the stream in case the loop ended early. If the stream has already ended, this does nothing. If the stream
    // has failed, this rejects with the same error.
    await reader.cancel()
  }
}
