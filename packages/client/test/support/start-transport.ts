import { instantSession } from './stubs/recording-server.ts'
import { startTransport as start } from './stubs/transports.ts'

/** Starts a server and a client. Its retries take no time, and it reports an outage instead of waiting for its end. */
export const startTransport: typeof start = (transport, options) =>
  start(transport, { session: instantSession({ waitForServerMs: 0 }), ...options })
