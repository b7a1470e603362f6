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
    // This does nothing to a stream that has ended, and rejects with the error of one that has failed.
    await reader.cancel()
  }
}
