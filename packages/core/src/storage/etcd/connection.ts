import { Metadata, type ClientDuplexStream, type ServiceError } from '@grpc/grpc-js'
import { fromJSON, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader'
import { delay, startTimer, systemClock } from '../../clock.ts'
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

/** Milliseconds before a request is tried again (etcd: `client/v3/options.go: defaultBackoffWaitBetween`). */
const retryWait = 25

/** Milliseconds that a member has to say what is wrong with it. */
const faultWait = 200

/** Milliseconds to exchange user and password for a token. */
const authenticateTimeout = 30_000

const watchMethod = methodOf('Watch', 'Watch')

/** How to reach a cluster. */
export interface ConnectionOptions {
  /** `http://host:port` or `https://host:port`, one for each member. */
  readonly endpoints: readonly string[]
  readonly tls: EtcdTlsOptions
  readonly user: EtcdUser | undefined
}

/** How to ask. */
export interface CallOptions {
  /** Milliseconds for all tries together. */
  readonly timeout: number
  /** The request changes nothing, and is sent again when nobody can tell whether it has arrived. */
  readonly repeatable: boolean
  readonly signal?: AbortSignal | undefined
}

/** One method with its request. */
interface Call {
  readonly service: string
  readonly name: string
  readonly request: object
}

/** gRPC connections to the members of a cluster, one of which is used until it goes. */
export class EtcdConnection {
  readonly #endpoints: Endpoints
  readonly #token: AuthToken
  readonly #hasUser: boolean
  /** Ends what is under way. */
  readonly #running = new Set<AbortController>()
  #closed = false

  constructor({ endpoints, tls, user }: ConnectionOptions) {
    this.#endpoints = new Endpoints(endpoints, tls)
    this.#token = new AuthToken(user && (() => this.#authenticate(user)))
    this.#hasUser = user !== undefined
  }

  /** Whether logging in again may fix the error with this message. */
  needsLogin(message: string): boolean {
    return this.#hasUser && isStaleToken(message)
  }

  /**
   * Calls a method. What no member has taken yet waits for one and is tried again until its time is up; what
   * may have arrived is not, unless that does no harm. An abort rejects with its reason, all else with a KVError.
   */
  call<R>(service: string, name: string, request: object, options: CallOptions): Promise<R> {
    return this.#persist(options, async (endpoint, signal) => {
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

  /** Opens a watch stream, once a member is there. It breaks, rather than falls behind, when that loses its leader. */
  async watchStream(): Promise<ClientDuplexStream<WatchRequest, WatchResponse>> {
    return this.#persist({ timeout: Infinity, repeatable: true }, async (endpoint, signal) => {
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

  /** What is wrong with each member, to be told when none could be reached; `undefined` when one answers by now. */
  async faults(): Promise<string | undefined> {
    const asked = [...this.#endpoints].map(async (endpoint) => {
      const status = { service: 'Maintenance', name: 'Status', request: {} }
      const late = AbortSignal.timeout(faultWait)
      const why = await this.#send(endpoint, status, undefined, late).then(
        () => undefined,
        (error: Error) => (late.aborted ? 'no response' : connectionFault(error.cause as ServiceError)),
      )
      return why && `${endpoint.url}: ${why}`
    })
    const faults = await Promise.all(asked)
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
    return (await this.#persist(options, send)).token
  }

  /** Runs a request on a member that is connected, and on another where that is of use and does no harm. */
  async #persist<R>(
    { timeout, repeatable, signal }: CallOptions,
    run: (endpoint: Endpoint, signal: AbortSignal) => Promise<R>,
  ): Promise<R> {
    if (this.#closed) throw closedError()
    signal?.throwIfAborted()
    const running = new AbortController()
    this.#running.add(running)
    const abort = (): void => running.abort(signal!.reason)
    signal?.addEventListener('abort', abort)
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
      signal?.removeEventListener('abort', abort)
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
      const answered = (error: ServiceError | null, response?: object): void => {
        signal.removeEventListener('abort', abort)
        if (error === null) resolve(response as R)
        else reject(toKVError(error))
      }
      const metadata = metadataOf(token)
      const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, metadata, answered)
      const abort = (): void => call.cancel()
      signal.addEventListener('abort', abort)
    })
  }
}

function metadataOf(token: string | undefined): Metadata {
  const metadata = new Metadata()
  metadata.set('hasleader', 'true')
  if (token !== undefined) metadata.set('token', token)
  return metadata
}
