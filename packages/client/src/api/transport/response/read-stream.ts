import { hasHiddenDeadline, ownSignal } from '../../../lib/deadline.ts'
import { onAbort, checkedSignal } from '../../../lib/signal.ts'
import type { ByteStream } from '../../../protocol/json-lines.ts'
import type { CallOptions, KubeRequest, KubeSender } from '../kube-request.ts'

/**
 * Iterates over a decoded streaming response, and closes the connection however the iteration ends.
 *
 * @param limit wraps each wait for the server, and may reject to end it
 */
export async function* readStream<T>(
  client: Pick<KubeSender, 'stream'>,
  request: KubeRequest,
  options: CallOptions,
  decode: (body: ByteStream) => AsyncGenerator<T>,
  limit: <R>(pending: Promise<R>) => Promise<R> = (pending) => pending,
): AsyncGenerator<T, void, undefined> {
  const connection = new AbortController()
  const signal = checkedSignal(options.signal)
  signal?.throwIfAborted()
  if (!hasHiddenDeadline(signal)) ownSignal(connection.signal)
  const removeListener = onAbort(signal, () => connection.abort(signal?.reason))
  let values: AsyncGenerator<T> | undefined
  try {
    values = decode(await limit(client.stream(request, { ...options, signal: connection.signal })))
    for (let next = await limit(values.next()); !next.done; next = await limit(values.next())) yield next.value
    // Some streams end on abort instead of failing.
    signal?.throwIfAborted()
  } catch (error) {
    signal?.throwIfAborted()
    throw error
  } finally {
    removeListener()
    // Abort first: an idle axios stream does not release its connection on return().
    connection.abort()
    values?.return(undefined).catch(() => {})
  }
}
