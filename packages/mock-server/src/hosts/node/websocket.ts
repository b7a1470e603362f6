import { IncomingMessage } from 'node:http'

/**
 * A request class that makes Node emit the `upgrade` event only for WebSockets. A request that offers h2c or SPDY is
 * then served normally, with its body.
 *
 * Node reads `request.upgrade` to decide whether to emit the event, so this class overrides that property. Node's
 * `shouldUpgradeCallback` option has the same effect, but Deno 2.7 ignores it.
 */
export class WebSocketOnlyRequest extends IncomingMessage {
  // `declare` avoids a field initializer, which would overwrite the value that the base constructor sets through the
  // setter.
  declare private offersUpgrade: boolean

  get upgrade(): boolean {
    return this.offersUpgrade && this.method === 'GET' && this.headers.upgrade?.toLowerCase() === 'websocket'
  }

  set upgrade(offered: boolean) {
    this.offersUpgrade = offered
  }
}
