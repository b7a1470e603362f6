import type { ByteStream } from '../protocol/json-lines.ts'
import type { CallOptions, KubeRequest, KubeSender } from './kube-request.ts'

/** Iterates over a decoded streaming response, and closes the connection however the iteration ends. */
export async function* readStream<T>(
  client: KubeSender,
  request: KubeRequest,
  options: CallOptions,
  decode: (body: ByteStream) => AsyncGenerator<T>,
): AsyncGenerator<T, void, undefined> {
  const connection = new AbortController()
  const abort = (): void => connection.abort(options.signal?.reason)
  options.signal?.throwIfAborted()
  options.signal?.addEventListener('abort', abort)
  let values: AsyncGenerator<T> | undefined
  try {
    values = decode(await client.stream(request, { ...options, signal: connection.signal }))
    for (let next = await values.next(); !next.done; next = await values.next()) yield next.value
    // Some streams end on abort instead of failing.
    options.signal?.throwIfAborted()
  } catch (error) {
    options.signal?.throwIfAborted()
    throw error
  } finally {
    options.signal?.removeEventListener('abort', abort)
    // Abort first: an idle axios stream does not release its connection on return().
    connection.abort()
    values?.return(undefined).catch(() => {})
  }
}
