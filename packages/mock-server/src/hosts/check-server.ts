import type { KubeServer } from '../server/kube-server.ts'

/** @throws TypeError if `server` is not a mock server */
export function checkServer(where: string, server: unknown): asserts server is KubeServer {
  if (typeof (server as Partial<KubeServer> | undefined | null)?.handle === 'function') return
  throw new TypeError(`${where} must be a server made by createKubeServer, got ${String(server)}`)
}

/**
 * Validates the `server` option, with which the user supplies an existing server.
 *
 * @param rest the options for creating a server, which would have no effect on an existing one
 * @throws TypeError if `server` is not a mock server, or if any option in `rest` is set too
 */
export function checkGivenServer(caller: string, server: unknown, rest: object): void {
  if (server === undefined) return
  checkServer(`${caller}: option server`, server)
  const [ignored] = Object.entries(rest).find(([, value]) => value !== undefined) ?? []
  if (ignored !== undefined) {
    throw new TypeError(`${caller}: option ${ignored} has no effect on an existing server; pass it to createKubeServer`)
  }
}
