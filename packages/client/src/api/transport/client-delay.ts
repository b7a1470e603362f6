import { delay } from '../../lib/clock.ts'
import type { KubeSender } from './kube-request.ts'
import { bindToClient } from './transport.ts'

/** Waits between a client's requests. Rejects when `signal` aborts, or when the client or its session closes. */
export function clientDelay(client: KubeSender, ms: number, signal: AbortSignal | undefined): Promise<void> {
  const bound = bindToClient(client, signal)
  return delay(client.session.options.clock, ms, bound.signal).finally(bound.release)
}
