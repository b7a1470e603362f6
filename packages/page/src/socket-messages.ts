/**
 * Opens a WebSocket, and returns its JSON messages until it closes. Returns `undefined` if the handshake fails, for which
 * a browser gives no reason. If `signal` aborts, the promise or the stream fails.
 *
 * @param token a bearer token, or an empty string
 */
export function openSocket<T>(url: URL, token: string, signal: AbortSignal): Promise<ReadableStream<T> | undefined> {
  signal.throwIfAborted()
  // A browser cannot set headers on a WebSocket, so Kubernetes accepts the token as a second subprotocol.
  const bearer = `base64url.bearer.authorization.k8s.io.${new TextEncoder().encode(token).toBase64({ alphabet: 'base64url', omitPadding: true })}`
  const socket = new WebSocket(url.href.replace(/^http/, 'ws'), token === '' ? [] : ['freshread', bearer])
  return new Promise((resolve, reject) => {
    const listening = new AbortController()
    const options = { signal: listening.signal }
    const close = (): void => {
      listening.abort()
      socket.close()
    }
    const messages = new ReadableStream<T>({
      start(controller) {
        const onClose = (): void => {
          close()
          controller.close()
          resolve(undefined)
        }
        // The `close` event would wait for a server that may never respond.
        const onAbort = (): void => {
          close()
          controller.error(signal.reason)
          reject(signal.reason as Error)
        }
        const onMessage = ({ data }: MessageEvent<string>): void => {
          // The server then sends its newest state, instead of queuing messages while the page is busy.
          socket.send('ack')
          controller.enqueue(JSON.parse(data) as T)
        }
        socket.addEventListener('message', onMessage, options)
        socket.addEventListener('close', onClose, options)
        signal.addEventListener('abort', onAbort, options)
      },
      cancel: close,
    })
    socket.addEventListener('open', () => resolve(messages))
  })
}
