import { base64Encode } from '@bufbuild/protobuf/wire'

/**
 * Opens a WebSocket, and returns its JSON messages until it closes. Returns `undefined` if the handshake fails, for which
 * a browser gives no reason.
 *
 * @param token a bearer token, or an empty string
 */
export function openSocket<T>(url: URL, token: string, signal: AbortSignal): Promise<ReadableStream<T> | undefined> {
  signal.throwIfAborted()
  // A browser cannot set headers on a WebSocket, so Kubernetes accepts the token as a second subprotocol.
  const bearer = `base64url.bearer.authorization.k8s.io.${base64Encode(new TextEncoder().encode(token), 'url')}`
  const socket = new WebSocket(url.href.replace(/^http/, 'ws'), token === '' ? [] : ['freshread', bearer])
  const close = (): void => socket.close()
  signal.addEventListener('abort', close)
  return new Promise((resolve) => {
    const listening = new AbortController()
    const options = { signal: listening.signal }
    const messages = new ReadableStream<T>({
      start(controller) {
        socket.addEventListener('message', ({ data }) => controller.enqueue(JSON.parse(data as string) as T), options)
        socket.addEventListener('close', () => controller.close(), options)
      },
      cancel() {
        listening.abort()
        close()
      },
    })
    socket.addEventListener('open', () => resolve(messages))
    socket.addEventListener('close', () => {
      signal.removeEventListener('abort', close)
      resolve(undefined)
    })
  })
}
