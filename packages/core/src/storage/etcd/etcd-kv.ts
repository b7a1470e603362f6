import { checkCallOptions } from '../call-options.ts'
import { checkOptionNames, type OptionNames } from '../../apimachinery/options.ts'
import { systemClock } from '../../lib/system-clock.ts'
import type { Clock } from '../../lib/timers.ts'
import {
  KVError,
  type GetResult,
  type KV,
  type KVWatch,
  type KVWatchOptions,
  type RangeOptions,
  type RangeResult,
  type TxnRequest,
  type TxnResult,
} from '../kv.ts'
import { checkRequestSize } from '../request-size.ts'
import type { EtcdUser } from './auth-token.ts'
import type { EtcdConnection } from './connection.ts'
import type { EtcdTlsOptions } from './endpoints.ts'
import { keyBytes, revisionOf, toKeyValue } from './key-values.ts'
import type { LeaseGrantResponse, RangeResponse, StatusResponse, TxnResponse } from './proto.ts'
import type { WatchPool } from './watch-pool.ts'

/** Options of an {@link EtcdKV}. */
export interface EtcdKVOptions {
  /**
   * The URLs of the etcd cluster's members, such as `http://127.0.0.1:2379`, as an array or a comma-separated string.
   */
  readonly endpoints: string | readonly string[]
  readonly tls?: EtcdTlsOptions
  /** Password credentials. Without them, etcd identifies the client by its TLS certificate, if it has one. */
  readonly user?: EtcdUser
  /** The timeout of {@link EtcdKV.connect} in milliseconds. Default 3 s. */
  readonly connectTimeout?: number
  /**
   * The timeout of each request in milliseconds. It includes the time spent waiting for a connection to an etcd member.
   * Default 60 s, as in kube-apiserver.
   */
  readonly timeout?: number
  /** The clock for reconnection delays. Default: the system clock. */
  readonly clock?: Clock
}

const GRPC_PACKAGES = '@grpc/grpc-js @grpc/proto-loader'

const optionNames: OptionNames<EtcdKVOptions> = {
  endpoints: true,
  tls: true,
  user: true,
  connectTimeout: true,
  timeout: true,
  clock: true,
}
const tlsNames: OptionNames<EtcdTlsOptions> = { ca: true, cert: true, key: true }
const userNames: OptionNames<EtcdUser> = { name: true, password: true }

/**
 * A KV backed by etcd 3.4 or later. It needs Node, and the packages `@grpc/grpc-js` and `@grpc/proto-loader`.
 *
 * If an etcd member fails, requests go to another member. If the response to a write is lost, the write fails and is
 * not retried, because etcd may have applied it. While etcd is down, the `etcd` check of the mock server's `/readyz`
 * and `/livez` fails. API requests that need etcd wait until they time out, and then return 504.
 *
 * The mock server reads the JSON and protobuf that kube-apiserver writes, but it cannot read encrypted objects. It
 * writes JSON, which kube-apiserver can read.
 */
export class EtcdKV implements KV {
  readonly supportsProgress: boolean
  /** etcd's version, such as `3.7.3`. */
  readonly version: string
  readonly #connection: EtcdConnection
  readonly #timeout: number
  readonly #watches: WatchPool
  /** The highest revision seen in a response. */
  #revision = 0
  #closed = false

  private constructor(connection: EtcdConnection, watches: WatchPool, timeout: number, version: string) {
    this.#connection = connection
    this.#timeout = timeout
    this.#watches = watches
    this.version = version
    this.supportsProgress = supportsProgress(version)
  }

  /**
   * Connects to etcd and reads its version.
   *
   * @throws KVError if connecting fails. If no member responds in time, the code is `unavailable` and the message lists
   * each member's failure. Otherwise, the error has etcd's own message
   * @throws TypeError for invalid endpoints or certificates
   */
  static async connect(options: EtcdKVOptions): Promise<EtcdKV> {
    checkOptionNames('EtcdKV.connect', options, optionNames)
    checkOptionNames('EtcdKV.connect: tls', options.tls, tlsNames)
    checkOptionNames('EtcdKV.connect: user', options.user, userNames)
    const { endpoints, tls = {}, user, connectTimeout = 3_000, timeout = 60_000, clock = systemClock } = options
    const list = typeof endpoints === 'string' ? endpoints.split(',') : endpoints
    const { Connection, Watches } = await loadGrpc()
    const connection = new Connection({ endpoints: list, tls, user })
    for (;;) {
      try {
        const call = { timeout: connectTimeout, repeatable: true }
        const { version } = await connection.call<StatusResponse>('Maintenance', 'Status', {}, call)
        return new EtcdKV(connection, new Watches(connection, clock), timeout, version)
      } catch (cause) {
        const { message, code } = cause as KVError
        const faults = code === 'timeout' ? await connection.faults() : undefined
        // The request timed out, but a member responded to the follow-up probe. So etcd is reachable, and the request
        // was only slow, perhaps because this machine is busy. Retry it.
        if (code === 'timeout' && faults === undefined) continue
        connection.close()
        if (faults !== undefined) throw new KVError('unavailable', `no etcd member responded: ${faults}`, { cause })
        throw new KVError(code, `etcd at ${list.join(', ')}: ${message}`, { cause })
      }
    }
  }

  async get(
    key: string,
    options: { readonly revision?: number; readonly signal?: AbortSignal | undefined } = {},
  ): Promise<GetResult> {
    checkCallOptions('kv.get', options)
    const { revision = 0, signal } = options
    const found = await this.#range({ key: keyBytes(key), revision }, signal)
    const [kv] = found.kvs
    return { revision: revisionOf(found.header.revision), kv: kv === undefined ? undefined : toKeyValue(kv) }
  }

  async range(options: RangeOptions): Promise<RangeResult> {
    checkCallOptions('kv.range', options)
    const { start, end, revision = 0, limit = 0, countOnly = false, signal } = options
    const request = { key: keyBytes(start), range_end: keyBytes(end), revision, limit, count_only: countOnly }
    const found = await this.#range(request, signal)
    return {
      revision: revisionOf(found.header.revision),
      kvs: found.kvs.map(toKeyValue),
      count: found.count,
      more: found.more,
    }
  }

  async #range(request: object, signal: AbortSignal | undefined): Promise<RangeResponse> {
    const response = await this.#read<RangeResponse>('KV', 'Range', request, signal)
    this.#revision = Math.max(this.#revision, response.header.revision)
    return response
  }

  async txn(request: TxnRequest): Promise<TxnResult> {
    checkCallOptions('kv.txn', request)
    const { expectedRevision, put, lease = 0, signal } = request
    // `Infinity` skips the check of the server's size limit, which etcd enforces itself (`--max-request-bytes`). Only
    // the client's send limit is checked here.
    checkRequestSize(request, Infinity)
    const key = keyBytes(request.key)
    const change =
      put === undefined ? { request_delete_range: { key } } : { request_put: { key, value: put.bytes, lease } }
    const response = await this.#write<TxnResponse>(
      'KV',
      'Txn',
      {
        compare: [{ result: 'EQUAL', target: 'MOD', key, mod_revision: expectedRevision }],
        success: [change],
        failure: [{ request_range: { key } }],
      },
      signal,
    )
    const revision = revisionOf(response.header.revision)
    this.#revision = Math.max(this.#revision, revision)
    if (response.succeeded) return { succeeded: true, revision, current: undefined }
    const kv = response.responses[0]?.response_range?.kvs[0]
    return { succeeded: false, revision, current: kv === undefined ? undefined : toKeyValue(kv) }
  }

  watch(options: KVWatchOptions): KVWatch {
    checkCallOptions('kv.watch', options)
    return { cancel: this.#watches.watch(options, this.#revision) }
  }

  async requestProgress(): Promise<void> {
    this.#watches.requestProgress()
  }

  async compact(revision: number): Promise<void> {
    await this.#write('KV', 'Compact', { revision })
  }

  async grantLease(ttlSeconds: number): Promise<number> {
    for (;;) {
      // Choose the lease ID here, because the 63-bit IDs that etcd generates do not fit in a JavaScript `number`.
      const id = 1 + Math.floor(Math.random() * (Number.MAX_SAFE_INTEGER - 1))
      try {
        const request = { TTL: ttlSeconds, ID: id }
        return (await this.#write<LeaseGrantResponse>('Lease', 'LeaseGrant', request)).ID
      } catch (error) {
        if (!(error instanceof KVError && error.message === 'etcdserver: lease already exists')) throw error
      }
    }
  }

  async close(): Promise<void> {
    if (this.#closed) return
    this.#closed = true
    this.#watches.close()
    this.#connection.close()
  }

  #read<R>(service: string, name: string, request: object, signal: AbortSignal | undefined): Promise<R> {
    return this.#connection.call(service, name, request, { timeout: this.#timeout, repeatable: true, signal })
  }

  #write<R>(service: string, name: string, request: object, signal?: AbortSignal): Promise<R> {
    return this.#connection.call(service, name, request, { timeout: this.#timeout, repeatable: false, signal })
  }
}

/** Loads gRPC on the first connection, because its packages are optional peers. */
async function loadGrpc(): Promise<{ Connection: typeof EtcdConnection; Watches: typeof WatchPool }> {
  try {
    const { EtcdConnection: Connection } = await import('./connection.ts')
    const { WatchPool: Watches } = await import('./watch-pool.ts')
    return { Connection, Watches }
  } catch (cause) {
    throw new Error(
      `etcd needs gRPC, in the same place as FreshRead: npm install ${GRPC_PACKAGES} (${(cause as Error).message.split('\n', 1)[0]})`,
      {
        cause,
      },
    )
  }
}

/**
 * Whether this etcd version's progress notifications are reliable. Older versions can send one before all earlier
 * events are delivered (`pkg/storage/feature: feature_support_checker.go`).
 */
function supportsProgress(version: string): boolean {
  const parts = /^(\d+)\.(\d+)\.(\d+)/.exec(version)
  if (parts === null) return false
  const [major, minor, patch] = parts.slice(1).map(Number) as [number, number, number]
  if (major !== 3) return major > 3
  return minor > 5 || (minor === 5 && patch >= 13) || (minor === 4 && patch >= 31)
}
