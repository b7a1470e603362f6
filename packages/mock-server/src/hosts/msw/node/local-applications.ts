import { isIPv6 } from 'node:net'
import { hostname, networkInterfaces } from 'node:os'
import { isLoopbackName, nameOf } from '../../node/loopback.ts'
import { servedPorts } from '../../served-ports.ts'
import { isNonResourcePath } from '../match.ts'
import type { SocketAddress } from './http-clients.ts'

/** A libuv handle in Node's diagnostic report. */
interface Handle {
  readonly type: string
  readonly localEndpoint?: { readonly port: number } | string | null
  readonly writable?: boolean
}

/**
 * Whether a request is for the user's own server in this process. This is checked only for paths that both that server
 * and the mock server could serve, such as `/healthz`.
 */
export function isForLocalApplication(url: URL, { host, port, path }: SocketAddress): boolean {
  if (!isNonResourcePath(url.pathname)) return false
  if (path) return isListeningOn(path)
  return !servedPorts.has(Number(port)) && isThisMachine(host ?? 'localhost') && isListeningOn(Number(port))
}

function isThisMachine(host: string): boolean {
  const name = nameOf(isIPv6(host) ? `[${host}]` : host)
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
