/** A WebSocket whose server side is driven by the test. */
export class FakeWebSocket extends EventTarget {
  binaryType = 'blob'
  protocol = ''
  bufferedAmount = 0
  closed = false
  readonly sent: Uint8Array[] = []

  send(data: Uint8Array): void {
    this.sent.push(data)
  }

  close(): void {
    if (this.closed) return
    this.closed = true
    this.dispatchEvent(new Event('close'))
  }

  accept(protocol: string): void {
    this.protocol = protocol
    this.dispatchEvent(new Event('open'))
  }

  deliver(data: string | Uint8Array): void {
    this.dispatchEvent(new MessageEvent('message', { data: typeof data === 'string' ? data : data.slice().buffer }))
  }
}
