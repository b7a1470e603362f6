import { isIP } from 'node:net'
import { checkServerIdentity } from 'node:tls'
import { Client, connectivityState, credentials, type ChannelCredentials } from '@grpc/grpc-js'
import { closedError } from './errors.ts'
import { untilAborted } from './until-aborted.ts'

/** TLS options for etcd, in PEM format. */
export interface EtcdTlsOptions {
  /** Trusted CA certificates. Default: the system's. */
  readonly ca?: Uint8Array
  /** The client certificate. Requires {@link EtcdTlsOptions.key}. */
  readonly cert?: Uint8Array
  readonly key?: Uint8Array
}

/** One member of a cluster. */
export class Endpoint {
  /** The URL as it was configured. */
  readonly url: string
  readonly client: Client
  #becomingReady: Promise<Endpoint> | undefined

  constructor(url: string, client: Client) {
    this.url = url
    this.client = client
  }

  /** Whether the gRPC channel is connected. As a side effect, this getter starts to connect an idle channel. */
  get isReady(): boolean {
    return this.client.getChannel().getConnectivityState(true) === connectivityState.READY
  }

  /** Resolves once the channel is connected, however long that takes. Rejects if the endpoint is closed. */
  ready(): Promise<Endpoint> {
    this.#becomingReady ??= new Promise<Endpoint>((resolve, reject) => {
      this.client.waitForReady(Infinity, (error) => {
        this.#becomingReady = undefined
        if (error === undefined) resolve(this)
        else reject(closedError())
      })
    })
    return this.#becomingReady
  }
}

/**
 * The configured members of an etcd cluster. Requests go to one connected member until it fails, and then to another.
 * gRPC's own load balancing is unsuitable, because it verifies every certificate against the first address's host name.
 */
export class Endpoints {
  readonly #endpoints: readonly Endpoint[]
  #current = 0
  #closed = false

  /** @param urls `http://host:port` or `https://host:port`; any other form throws a TypeError */
  constructor(urls: readonly string[], tls: EtcdTlsOptions) {
    if (urls.length === 0) throw new TypeError('etcd needs at least one endpoint')
    this.#endpoints = urls.map(parseAddress).map(({ url, address, host, isSecure }) => {
      if (!isSecure) return new Endpoint(url, new Client(address, credentials.createInsecure(), channelOptions))
      // grpc-js always sends a TLS server name, and Node refuses an IP address there. The certificate must still have it.
      const options = isIP(host)
        ? { ...channelOptions, 'grpc.ssl_target_name_override': 'etcd.invalid' }
        : channelOptions
      return new Endpoint(url, new Client(address, secureCredentials(tls, host), options))
    })
  }

  /**
   * Returns a connected member, preferably the last one used. If none is connected, it waits for one. Rejects with the
   * signal's reason on abort.
   */
  async connected(signal: AbortSignal): Promise<Endpoint> {
    signal.throwIfAborted()
    if (this.#closed) throw closedError()
    for (let i = 0; i < this.#endpoints.length; i++) {
      const index = (this.#current + i) % this.#endpoints.length
      if (!this.#endpoints[index]!.isReady) continue
      this.#current = index
      return this.#endpoints[index]!
    }
    const first = Promise.any(this.#endpoints.map((endpoint) => endpoint.ready())).catch(() => {
      throw closedError()
    })
    const endpoint = await untilAborted(first, signal)
    this.#current = this.#endpoints.indexOf(endpoint)
    return endpoint
  }

  /**
   * Sends later requests to the next member instead of `endpoint`. Call it when `endpoint` is connected but cannot
   * serve requests.
   */
  leave(endpoint: Endpoint): void {
    if (this.#endpoints[this.#current] === endpoint) this.#current = (this.#current + 1) % this.#endpoints.length
  }

  [Symbol.iterator](): Iterator<Endpoint> {
    return this.#endpoints[Symbol.iterator]()
  }

  close(): void {
    this.#closed = true
    for (const { client } of this.#endpoints) client.close()
  }
}

const channelOptions = {
  // Disable gRPC's message size limits, because etcd enforces its own.
  'grpc.max_receive_message_length': -1,
  'grpc.max_send_message_length': -1,
  // Ping every 10 s, because etcd disconnects clients that ping more often than every 5 s
  // (`--grpc-keepalive-min-time`).
  'grpc.keepalive_time_ms': 10_000,
  'grpc.keepalive_timeout_ms': 3_000,
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 3_000,
  // Connect directly, without an HTTP proxy.
  'grpc.enable_http_proxy': 0,
}

function parseAddress(endpoint: string): { url: string; address: string; host: string; isSecure: boolean } {
  let url: URL
  try {
    url = new URL(endpoint)
  } catch (cause) {
    throw new TypeError(
      `invalid etcd endpoint ${JSON.stringify(endpoint)}: expected a URL such as http://127.0.0.1:2379`,
      { cause },
    )
  }
  const isSecure = url.protocol === 'https:'
  if (!isSecure && url.protocol !== 'http:') {
    throw new TypeError(`an etcd endpoint must start with http:// or https://, got ${JSON.stringify(endpoint)}`)
  }
  const address = `${url.hostname}:${url.port || (isSecure ? '443' : '80')}`
  return { url: endpoint, address, host: url.hostname.replaceAll(/[[\]]/g, ''), isSecure }
}

function secureCredentials({ ca, cert, key }: EtcdTlsOptions, host: string): ChannelCredentials {
  const buffer = (bytes: Uint8Array | undefined): Buffer | null => (bytes === undefined ? null : Buffer.from(bytes))
  try {
    return credentials.createSsl(buffer(ca), buffer(key), buffer(cert), {
      checkServerIdentity: (_name, certificate) => checkServerIdentity(host, certificate),
    })
  } catch (cause) {
    throw new TypeError(`etcd's TLS options: ${(cause as Error).message}`, { cause })
  }
}
