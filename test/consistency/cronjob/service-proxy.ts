import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { connect } from 'node:net'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'

/**
 * Simulates kube-proxy. The API server's egress selector routes all connections to cluster addresses through this
 * proxy. Each new connection to the Service goes to one of its endpoints, and stays with that pod.
 */
export class ServiceProxy {
  /** The Service's cluster IP and port. */
  address = ''
  /** The ports of the ready pods, on loopback. */
  readonly endpoints: Set<number> = new Set()
  /** Makes kube-apiserver use the proxy. */
  readonly flag: string
  readonly #server = createServer().on('connect', ({ url }, client) => this.#forward(url, client))
  readonly #clients = new Set<Duplex>()
  #turn = 0

  constructor(folder: string) {
    mkdirSync(folder, { recursive: true })
    const udsName = join(folder, 'services.sock')
    rmSync(udsName, { force: true })
    this.#server.listen(udsName)
    const connection = { proxyProtocol: 'HTTPConnect', transport: { uds: { udsName } } }
    const type = { apiVersion: 'apiserver.k8s.io/v1beta1', kind: 'EgressSelectorConfiguration' }
    const file = join(folder, 'egress.json')
    writeFileSync(file, JSON.stringify({ ...type, egressSelections: [{ name: 'cluster', connection }] }))
    this.flag = `--egress-selector-config-file=${file}`
  }

  close(): void {
    this.#server.close()
    for (const client of this.#clients) client.destroy()
  }

  #forward(address: string | undefined, client: Duplex): void {
    this.#clients.add(client)
    // Ignore errors, because a "close" event follows each.
    client.on('error', () => {}).on('close', () => this.#clients.delete(client))
    const port = [...this.endpoints][this.#turn++ % this.endpoints.size]
    if (address !== this.address || port === undefined) {
      client.end('HTTP/1.1 503 No endpoints\r\n\r\n')
      return
    }
    const pod = connect({ port, host: '127.0.0.1', noDelay: true }, () => {
      client.write('HTTP/1.1 200 OK\r\n\r\n')
      client.pipe(pod).pipe(client)
    })
    pod.on('error', () => client.destroy())
    client.on('close', () => pod.destroy())
  }
}
