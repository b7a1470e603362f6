import { expect, it, vi } from 'vitest'
import { iterateStream } from './iterate-stream.ts'

/** Like Safari's streams, the result is not async iterable. */
function withoutIterator<T>(source: UnderlyingDefaultSource<T>): ReadableStream<T> {
  const stream = new ReadableStream(source)
  return { getReader: () => stream.getReader() } as ReadableStream<T>
}

it('iterateStream cancels a stream that lacks Symbol.asyncIterator when the loop exits', async () => {
  const cancel = vi.fn()
  for await (const value of iterateStream(withoutIterator({ pull: (stream) => stream.enqueue(1), cancel }))) {
    expect(value).toBe(1)
    break
  }
  expect(cancel).toHaveBeenCalledOnce()
})

it('iterateStream throws the error of a stream that lacks Symbol.asyncIterator', async () => {
  const error = new Error('reset')
  const values = iterateStream(withoutIterator({ pull: (stream) => stream.error(error) }))
  await expect(values[Symbol.asyncIterator]().next()).rejects.toBe(error)
})
