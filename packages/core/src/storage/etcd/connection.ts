import { Metadata, type ClientDuplexStream, type ServiceError } from '@grpc/grpc-js'
import { fromJSON, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader'
import { onAbort } from '../../lib/signal.ts'
import { systemClock } from '../../lib/system-clock.ts'
import { delay, startTimer } from '../../lib/timers.ts'
import { KVError } from '../kv.ts'
import { AuthToken, type EtcdUser } from './auth-token.ts'
import { Endpoints, type Endpoint, type EtcdTlsOptions } from './endpoints.ts'
import { closedError, connectionFault, etcdText, isRefusal, isStaleToken, noLeader, toKVError } from './errors.ts'
import { etcdProto, type AuthenticateResponse, type WatchRequest, type WatchResponse } from './proto.ts'

const services = fromJSON(etcdProto as Parameters<typeof fromJSON>[0], {
  keepCase: true,
  longs: Number,
  enums: String,
  defaults: true,
})

function methodOf(service: string, name: string): MethodDefinition<object, object> {
  return (services[`etcdserverpb.${service}`] as ServiceDefinition)[name] as MethodDefinition<object, object>
}

/** The delay before a retry, in milliseconds (etcd: `client/v3/options.go: defaultBackoffWaitBetween`). */
const retryWait = 25

/** The timeout, in milliseconds, of the Status request that `faults` sends to find out why a member is unreachable. */
const statusTimeout = 200

/** The timeout for fetching an auth token, in milliseconds. */
const authenticateTimeout = 30_000

const watchMethod = methodOf('Watch', 'Watch')

/** The endpoints and credentials for connecting to an etcd cluster. */
export interface ConnectionOptions {
  /** The URL of each etcd member, as `http://host:port` or `https://host:port`. */
  readonly endpoints: readonly string[]
  readonly tls: EtcdTlsOptions
  readonly user: EtcdUser | undefined
}

/** Options of one gRPC call. */
export interface CallOptions {
  /** The timeout for all attempts together, in milliseconds. */
  readonly timeout: number
  /** True for a request without side effects. Such a request can be retried even if etcd may have received it. */
  readonly repeatable: boolean
  readonly signal?: AbortSignal | undefined
}

/** A gRPC method and its request. */
interface Call {
  readonly service: string
  readonly name: string
  readonly request: object
}

/** gRPC connections to the members of an etcd cluster. All requests go to the same member until that member fails. */
export class EtcdConnection {
  readonly #endpoints: Endpoints
  readonly #token: AuthToken
  readonly #hasUser: boolean
  /** The abort controllers of the calls in flight. */
  readonly #running = new Set<AbortController>()
  #closed = false

  constructor({ endpoints, tls, user }: ConnectionOptions) {
    this.#endpoints = new Endpoints(endpoints, tls)
    this.#token = new AuthToken(user && (() => this.#authenticate(user)))
    this.#hasUser = user !== undefined
  }

  /** Whether `message` is an etcd authentication error that fetching a new auth token may fix. */
  needsLogin(message: string): boolean {
    return this.#hasUser && isStaleToken(message)
  }

  /**
   * Calls a gRPC method. A request that no member has accepted is retried until the timeout. A request that etcd may
   * have received is retried only if it is `repeatable`. Rejects with the signal's reason on abort, and otherwise with
   * a KVError.
   */
  call<R>(service: string, name: string, request: object, options: CallOptions): Promise<R> {
    return this.#withRetries(options, async (endpoint, signal) => {
      const token = await this.#token.get(signal)
      try {
        return await this.#send<R>(endpoint, { service, name, request }, token, signal)
      } catch (error) {
        if (!(error instanceof KVError && this.needsLogin(error.message))) throw error
        await this.#token.forget(token)
        return await this.#send<R>(endpoint, { service, name, request }, await this.#token.get(signal), signal)
      }
    })
  }

  /**
   * Opens a watch stream once a member is connected. If that member loses contact with the Raft leader, the stream
   * fails instead of silently receiving no more events.
   */
  async watchStream(): Promise<ClientDuplexStream<WatchRequest, WatchResponse>> {
    return this.#withRetries({ timeout: Infinity, repeatable: true }, async (endpoint, signal) => {
      const token = await this.#token.get(signal)
      const { path, requestSerialize, responseDeserialize } = watchMethod
      const deserialize = responseDeserialize as (bytes: Uint8Array) => WatchResponse
      const stream = endpoint.client.makeBidiStreamRequest(path, requestSerialize, deserialize, metadataOf(token))
      stream.on('error', ({ details }: ServiceError) => {
        if (details === noLeader) this.#endpoints.leave(endpoint)
      })
      stream.on('data', ({ cancel_reason: reason }: WatchResponse) => {
        if (this.needsLogin(etcdText(reason))) void this.#token.forget(token)
      })
      return stream
    })
  }

  /** Describes why each member is unreachable, for an error message. Returns `undefined` if any member now responds. */
  async faults(): Promise<string | undefined> {
    const probes = [...this.#endpoints].map(async (endpoint) => {
      const status = { service: 'Maintenance', name: 'Status', request: {} }
      const late = AbortSignal.timeout(statusTimeout)
      const why = await this.#send(endpoint, status, undefined, late).then(
        () => undefined,
        (error: Error) => (late.aborted ? 'no response' : connectionFault(error.cause as ServiceError)),
      )
      return why && `${endpoint.url}: ${why}`
    })
    const faults = await Promise.all(probes)
    return faults.includes(undefined) ? undefined : faults.join('; ')
  }

  close(): void {
    this.#closed = true
    for (const running of this.#running) running.abort(closedError())
    this.#endpoints.close()
  }

  async #authenticate({ name, password }: EtcdUser): Promise<string> {
    const call = { service: 'Auth', name: 'Authenticate', request: { name, password } }
    const options = { timeout: authenticateTimeout, repeatable: true }
    const send = (endpoint: Endpoint, signal: AbortSignal): Promise<AuthenticateResponse> =>
      this.#send(endpoint, call, undefined, signal)
    return (await this.#withRetries(options, send)).token
  }

  /**
   * Runs a request on a connected member. If the member cannot serve it and a retry is safe, the request is retried on
   * the next member, until the timeout.
   */
  async #withRetries<R>(
    { timeout, repeatable, signal }: CallOptions,
    run: (endpoint: Endpoint, signal: AbortSignal) => Promise<R>,
  ): Promise<R> {
    if (this.#closed) throw closedError()
    signal?.throwIfAborted()
    const running = new AbortController()
    this.#running.add(running)
    const unsubscribe = signal && onAbort(signal, () => running.abort(signal.reason))
    const late = (): void => running.abort(new KVError('timeout', 'context deadline exceeded'))
    const cancelTimer = startTimer(systemClock, late, timeout)
    try {
      for (;;) {
        const endpoint = await this.#endpoints.connected(running.signal)
        try {
          return await run(endpoint, running.signal)
        } catch (error) {
          const unavailable = error instanceof KVError && error.code === 'unavailable'
          if (running.signal.aborted || !(isRefusal(error) || (repeatable && unavailable))) throw error
          this.#endpoints.leave(endpoint)
          await delay(systemClock, retryWait, running.signal)
        }
      }
    } catch (error) {
      throw running.signal.aborted ? running.signal.reason : error
    } finally {
      cancelTimer()
      unsubscribe?.()
      this.#running.delete(running)
    }
  }

  #send<R>(
    { client }: Endpoint,
    { service, name, request }: Call,
    token: string | undefined,
    signal: AbortSignal,
  ): Promise<R> {
    const { path, requestSerialize, responseDeserialize } = methodOf(service, name)
    return new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason as Error)
      const onResponse = (error: ServiceError | null, response?: object): void => {
        unsubscribe()
        if (error === null) resolve(response as R)
        else reject(toKVError(error))
      }
      const metadata = metadataOf(token)
      const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, metadata, onResponse)
      const unsubscribe = onAbort(signal, () => call.cancel())
    })
  }
}

function metadataOf(token: string | undefined): Metadata {
  const metadata = new Metadata()
  metadata.set('hasleader', 'true')
  if (token !== undefined) metadata.set('token', token)
  return metadata
}
