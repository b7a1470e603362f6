// A browser's bundle contains this file too, so it imports no module of Node.
import { isLoopbackName, nameOf } from '../../node/loopback.ts'
import type { SocketAddress } from '../node/http-clients.ts'

/** A libuv handle in Node's diagnostic report. */
interface Handle {
  readonly type: string
  readonly localEndpoint?: { readonly port: number } | string | null
  readonly writable?: boolean
}

/** Whether a server of this process listens at an address. This check takes milliseconds. */
export function isOwnServer({ host, port, path }: SocketAddress): boolean {
  return path ? isListeningOn(path) : isThisMachine(host ?? 'localhost') && isListeningOn(Number(port))
}

function isThisMachine(host: string): boolean {
  const { hostname, networkInterfaces } = process.getBuiltinModule('node:os')
  const name = nameOf(process.getBuiltinModule('node:net').isIPv6(host) ? `[${host}]` : host)
  if (isLoopbackName(name) || ['0.0.0.0', '[::]', nameOf(hostname())].includes(name)) return true
  return Object.values(networkInterfaces()).some((addresses) => addresses?.some(({ address }) => address === host))
}

/**
 * Whether this process listens on a port or Unix socket. It reads Node's diagnostic report, the only public API that also
 * lists servers that started before this module was loaded.
 */
function isListeningOn(portOrPath: number | string): boolean {
  const report = process.report as NodeJS.ProcessReport & { excludeNetwork: boolean }
  const { excludeNetwork } = report
  // Without this flag, the report does a blocking reverse DNS lookup for each socket.
  report.excludeNetwork = true
  const { libuv } = report.getReport() as { libuv: readonly Handle[] }
  report.excludeNetwork = excludeNetwork
  return libuv.some(({ type, localEndpoint: endpoint, writable }) => {
    const bound = typeof endpoint === 'string' ? endpoint : endpoint?.port
    return bound === portOrPath && type !== 'udp' && !writable
  })
}
