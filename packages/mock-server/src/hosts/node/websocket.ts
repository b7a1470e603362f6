import { IncomingMessage } from 'node:http'

/**
 * Limits the `upgrade` event to WebSockets; a request that offers h2c or SPDY is served normally, with its body. Node
 * sets `request.upgrade`, and reads it back to decide whether to emit the event. Node's `shouldUpgradeCallback` option
 * does the same, but needs Node 22.21 or 24.9.
 */
export class WebSocketOnlyRequest extends IncomingMessage {
  // No initializer: the base constructor already calls the setter.
  declare private offersUpgrade: boolean

  get upgrade(): boolean {
    return this.offersUpgrade && this.method === 'GET' && this.headers.upgrade?.toLowerCase() === 'websocket'
  }

  set upgrade(offered: boolean) {
    this.offersUpgrade = offered
  }
}
