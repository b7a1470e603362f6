/** Makes a stream usable with `for await`, which Safari does not support natively. Leaving the loop cancels the stream. */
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
