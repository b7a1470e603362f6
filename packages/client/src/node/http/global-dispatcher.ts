// An application can set a proxy, a CA or a mock for its whole process with undici's `setGlobalDispatcher()`.
import type { ConnectionOptions } from 'node:tls'
import { agentOptions } from '../../adapters/client-node/agent-options.ts'
import type { HttpResponse, Pool } from './types.ts'

interface Dispatcher {
  request(options: object): Promise<Omit<HttpResponse, 'status'> & { readonly statusCode: number }>
}

interface AgentOptions {
  readonly connect?: ConnectionOptions | (() => void)
  readonly factory?: () => void
}

function globalDispatcher(): Dispatcher | undefined {
  return Reflect.get(globalThis, Symbol.for('undici.globalDispatcher.2')) as Dispatcher | undefined
}

/** The TLS options that fully describe the global dispatcher, or `undefined` if requests have to go through it. */
export function globalTlsOptions(): ConnectionOptions | undefined {
  const dispatcher = globalDispatcher()
  if (!dispatcher) return {}
  const { connect = {}, factory }: AgentOptions = agentOptions(dispatcher) ?? {}
  return factory?.name === 'defaultFactory' && typeof connect === 'object' && !('socketPath' in connect)
    ? connect
    : undefined
}

export const globalDispatcherPool: Pool = {
  async send({ url: { origin, pathname, search }, ...request }) {
    const options = { ...request, origin, path: pathname + search, bodyTimeout: 0 }
    const { statusCode: status, headers, body } = await globalDispatcher()!.request(options)
    return { status, headers, body }
  },
  // The application owns the dispatcher.
  close() {},
}
