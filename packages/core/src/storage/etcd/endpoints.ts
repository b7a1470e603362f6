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
  /** As it was given. */
  readonly url: string
  readonly client: Client
  #becomingReady: Promise<Endpoint> | undefined

  constructor(url: string, client: Client) {
    this.url = url
    this.client = client
  }

  /** Whether there is a connection; without one, one is sought from now on. */
  get isReady(): boolean {
    return this.client.getChannel().getConnectivityState(true) === connectivityState.READY
  }

  /** Resolves when there is a connection, however long that takes; rejects when the endpoint is closed. */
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
 * The members of a cluster that one client knows. All are equal: one that is connected is used until it goes,
 * and any other takes its place. gRPC's own balancing over several addresses would check all their certificates
 * against the name of the first.
 */
export class Endpoints {
  readonly #endpoints: readonly Endpoint[]
  #current = 0
  #closed = false

  /** @param urls `http://host:port` or `https://host:port`; throws a TypeError for what is none */
  constructor(urls: readonly string[], tls: EtcdTlsOptions) {
    if (urls.length === 0) throw new TypeError('etcd needs at least one endpoint')
    const addresses = urls.map(parseAddress)
    const secure = addresses.some(({ isSecure }) => isSecure) ? secureCredentials(tls) : undefined
    this.#endpoints = addresses.map(({ url, address, isSecure }) => {
      const channel = isSecure ? secure! : credentials.createInsecure()
      return new Endpoint(url, new Client(address, channel, channelOptions))
    })
  }

  /** One that is connected: the one used last if it is. Waits for the first to be; an abort rejects with its reason. */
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

  /** Prefers another one from now on: this one is connected, and of no use. */
  leave(endpoint: Endpoint): void {
    if (this.#endpoints[this.#current] === endpoint) this.#current = (this.#current + 1) % this.#endpoints.length
  }

  /** All of them, to be asked one by one. */
  [Symbol.iterator](): Iterator<Endpoint> {
    return this.#endpoints[Symbol.iterator]()
  }

  close(): void {
    this.#closed = true
    for (const { client } of this.#endpoints) client.close()
  }
}

const channelOptions = {
  // etcd answers what it holds; there is no limit of ours.
  'grpc.max_receive_message_length': -1,
  'grpc.max_send_message_length': -1,
  // etcd hangs up on clients that ping more often than every 5 s (`--grpc-keepalive-min-time`).
  'grpc.keepalive_time_ms': 10_000,
  'grpc.keepalive_timeout_ms': 3_000,
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 3_000,
  // etcd's own client asks no proxy either.
  'grpc.enable_http_proxy': 0,
}

function parseAddress(endpoint: string): { url: string; address: string; isSecure: boolean } {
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
  return { url: endpoint, address: `${url.hostname}:${url.port || (isSecure ? '443' : '80')}`, isSecure }
}

function secureCredentials({ ca, cert, key }: EtcdTlsOptions): ChannelCredentials {
  const buffer = (bytes: Uint8Array | undefined): Buffer | null => (bytes === undefined ? null : Buffer.from(bytes))
  try {
    return credentials.createSsl(buffer(ca), buffer(key), buffer(cert))
  } catch (cause) {
    throw new TypeError(`etcd's TLS options: ${(cause as Error).message}`, { cause })
  }
}
