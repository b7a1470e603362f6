import {
  FreshReadSession,
  type KubeList,
  type KubeObject,
  type SessionOptions,
  type TokenMiddleware,
  freshReadToken,
  triesOf,
} from '@freshread/client'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import type { ClientName } from '../wiring/senders.ts'
import { type ApiRequest, type Client, atVersion, createClient, readByHand } from './clients.ts'
import type { Exchange } from './network.ts'
import { type Condition, type Limit, type Program, type Step, sessionOptionsOf } from './program.ts'
import type { Server } from './servers.ts'

export interface ReadResult {
  /** `fresh` if the result includes the user's own writes, `stale` if it does not, or the error's text. */
  readonly outcome: string
  readonly ms: number
  /** The resource version of each object in a successful response. */
  readonly versions?: ReadonlyMap<string, number> | undefined
  /** Whether a successful response has every write that any client had finished when the read began. */
  readonly isCurrent?: boolean
  /** Whether `triesOf()` returns the attempts behind the error. */
  readonly hasTries?: boolean
}

interface Timed {
  readonly ms: number
  readonly error?: unknown
}

/** A session's write, and the same write to a twin of its object, sent at once without a session. */
export interface WritePair {
  readonly kind: Write
  readonly limitMs: number
  readonly plain: Timed
  readonly session: Timed
}

export interface Results {
  readonly client: ClientName
  readonly plain: ReadResult
  /** The result through a session that retries but never pins. */
  readonly unpinned: ReadResult
  readonly session: ReadResult
  /** The result of {@link readByHand}, which ignores the step's timeout. */
  readonly byHand: ReadResult | undefined
  /** The result of the hand-written client's request, through a session that has the same time. */
  readonly ownVersion: ReadResult | undefined
  /** The result of a second unpinned read, which started `overlapMs` after the first. */
  readonly overlapping: ReadResult | undefined
  /** The time from the session's latest write to the read. */
  readonly sinceWriteMs: number
  /** The writes before and during the read. */
  readonly writes: readonly WritePair[]
  /** The requests that the ordinary session sent for this read. */
  readonly exchanges: readonly Exchange[]
  /** The session has warned that a read timed out on its pin. */
  readonly hasWarned: boolean
  /** How many warnings of a lasting stall the sessions had logged before and after the read. */
  readonly stallWarnings: { readonly before: number; readonly after: number }
  /**
   * Whether the session's token records a change without a version. That forces consistent reads, even from a healthy
   * server.
   */
  readonly hasMarkedToken: boolean
}

type Write = Step['writes'][number]
type ConfigMap = KubeObject & { readonly data: { readonly value: string } }

const BUSY_INTERVAL_MS = 1000
const QUERIES = { list: '', 'first page': '?limit=500', 'cached list': '?resourceVersion=0&limit=500' }

/** Whether an error message reports a 404. The pattern skips a resourceVersion that happens to be 404. */
function isNotFound(message: string): boolean {
  return /(?<!(version|current): )\b404\b|not found/.test(message)
}

/** With ConsistentListFromCacheSkipTimeoutFallback, Kubernetes 1.38 rejects updates while its cache is stalled. */
function isRefusedByGate(error: unknown): boolean {
  return /\b429\b|too large resource version/i.test(String(error))
}

/** One client's program, in a namespace of its own. */
export class User {
  readonly #name: ClientName
  readonly #server: Server
  readonly #namespace: string
  readonly #plain: Client
  readonly #unpinned: Client
  readonly #ownVersion: Client
  readonly #middleware: TokenMiddleware | undefined
  #session: FreshReadSession
  #withSession: Client
  /** The latest value of each object, oldest object first. */
  readonly #values = new Map<string, number>()
  /** The version of each object's latest write without the session. */
  readonly #foreignVersions = new Map<string, number>()
  #lastWrite = { version: '', at: 0 }
  #writes = 0
  readonly #writePairs: WritePair[] = []
  #hasWarned = false
  #stallWarnings = 0

  constructor(name: ClientName, server: Server, program: Program, prefix: string) {
    const warn = (message: string): void => {
      this.#hasWarned ||= message.includes('a read timed out while it waited for the watch cache')
      if (/did not reach the version.*freshread doctor/.test(message)) this.#stallWarnings++
    }
    this.#name = name
    this.#server = server
    this.#namespace = `${prefix}-${name.toLowerCase()}`
    const options = { clock: server.clock, warn, ...sessionOptionsOf(program) }
    // Set `share`, because concurrent reads through a custom transport are not shared by default.
    const unpinned = new FreshReadSession({ ...options, consistent: true, share: true, warn() {} } as SessionOptions)
    this.#plain = createClient(name, server, `${name} plain`)
    this.#unpinned = createClient(name, server, `${name} unpinned`, unpinned)
    // With 'unpin', a read at the caller's version has only a few attempts.
    const waiting = new FreshReadSession(options.fallback === 'unpin' ? { ...options, fallback: 'wait' } : options)
    this.#ownVersion = createClient(name, server, `${name} own version`, waiting)
    this.#middleware = program.isPerRequest
      ? freshReadToken({ session: () => new FreshReadSession(options) })
      : undefined
    this.#session = new FreshReadSession(options)
    this.#withSession = createClient(name, server, name, this.#session)
  }

  /** If the program uses a session per request, starts a new session from the previous session's token. */
  beginRequest(): void {
    const request = new Request('http://service.test', { headers: { 'freshread-token': this.#session.toToken() } })
    void this.#middleware?.(request, (session) => {
      this.#session = session
      this.#withSession = createClient(this.#name, this.#server, this.#name, session)
      return new Response()
    })
  }

  async setUp(): Promise<void> {
    const body = JSON.stringify({ metadata: { name: this.#namespace } })
    await this.#sendPlain({ method: 'POST', path: '/api/v1/namespaces', body })
    await this.write(['create', 'create'])
  }

  async write(writes: Step['writes'], limit?: Limit): Promise<void> {
    for (const kind of writes) {
      let result = await this.#writeOnce(kind, limit)
      if (result.error && limit) result = await this.#writeOnce(kind, undefined)
      const { error, request } = result
      if (!error) continue
      // A session may probe the server before a write, so the error may come from the probe. Send the write
      // without a session, to check that the server really rejects it.
      const refusal = kind === 'update' ? await this.#plain(request).catch(String) : error
      if (kind === 'create' || !isRefusedByGate(refusal)) throw error
    }
  }

  async #writeOnce(kind: Write, limit: Limit | undefined): Promise<Timed & { readonly request: ApiRequest }> {
    const value = ++this.#writes
    const name = kind === 'create' ? `object-${value}` : [...this.#values.keys()].at(-1)!
    const body = JSON.stringify({ metadata: { name }, data: { value: String(value) } })
    const target =
      kind === 'create' ? { method: 'POST', path: this.#path() } : { method: 'PUT', path: this.#path(name) }
    const request = { ...target, body, limit } as ApiRequest
    const written = this.#withSession(request).then((object) => {
      this.#lastWrite = { version: (object as ConfigMap).metadata!.resourceVersion!, at: this.#server.clock.now() }
      this.#values.set(name, value)
    })
    const [session, plain] = await Promise.all([this.#time(written), this.#sendToTwin(request)])
    this.#writePairs.push({ kind, limitMs: limit?.ms ?? Infinity, plain, session })
    return { ...session, request }
  }

  /** Sends a write without a session. Its twin gets it too, so that the cache lacks the same changes of both. */
  async #sendPlain(request: ApiRequest): Promise<unknown> {
    const [object] = await Promise.all([this.#plain(request), this.#sendToTwin(request)])
    return object
  }

  async #sendToTwin(request: ApiRequest): Promise<Timed> {
    const rename = (text: string): string => text.replace(this.#namespace, `${this.#namespace}-twin`)
    return this.#time(this.#plain({ ...request, path: rename(request.path), body: rename(request.body!) }))
  }

  async #time(call: Promise<unknown>): Promise<Timed> {
    const { clock } = this.#server
    const startedAt = clock.now()
    return call.then(
      () => ({ ms: clock.now() - startedAt }),
      (error: unknown) => ({ ms: clock.now() - startedAt, error }),
    )
  }

  /** Gives the newest object a new version, and keeps its value. */
  async writeWithoutSession(): Promise<void> {
    const [name, value] = [...this.#values].at(-1)!
    const body = JSON.stringify({ metadata: { name }, data: { value: String(value), other: String(++this.#writes) } })
    try {
      const { metadata } = (await this.#sendPlain({ method: 'PUT', path: this.#path(name), body })) as ConfigMap
      this.#foreignVersions.set(name, Number(metadata!.resourceVersion))
    } catch (error) {
      if (!isRefusedByGate(error)) throw error
    }
  }

  async createWithoutSession(): Promise<void> {
    const name = `other-${++this.#writes}`
    const body = JSON.stringify({ metadata: { name }, data: { value: '0' } })
    const { metadata } = (await this.#plain({ method: 'POST', path: this.#path(), body })) as ConfigMap
    this.#foreignVersions.set(name, Number(metadata!.resourceVersion))
  }

  async read(step: Step, condition: Condition): Promise<Results> {
    const { read, limit, writeLimit, hasForeignCreate, overlapMs, isBusy } = step
    const { clock, network } = this.#server
    const names = [...(hasForeignCreate ? this.#foreignVersions : this.#values).keys()]
    const name = typeof read === 'number' ? names.at(-1 - read) : undefined
    const path = this.#path(name) + (typeof read === 'number' ? '' : QUERIES[read])
    const request: ApiRequest = { method: 'GET', path, limit }
    const hasMarkedToken = !!this.#middleware && JSON.stringify(this.#session.exportPins()).includes('!')
    const sinceWriteMs = clock.now() - this.#lastWrite.at
    const before = this.#stallWarnings
    const measure = (client: Client): Promise<ReadResult> => this.#measure(client(request), name)
    const overlap = async (ms: number): Promise<ReadResult> => {
      await delay(clock, ms)
      await this.createWithoutSession()
      return measure(this.#unpinned)
    }
    const handWritten: Client = () => readByHand(this.#server, `${this.#name} by hand`, path, this.#lastWrite.version)
    const atOwnVersion: Client = () =>
      this.#ownVersion({ method: 'GET', path: atVersion(path, this.#lastWrite.version) })
    const [plain, unpinned, session, byHand, ownVersion, overlapping] = await Promise.all([
      measure(this.#plain),
      measure(this.#unpinned),
      isBusy ? this.#writeDuring(measure(this.#withSession), writeLimit) : measure(this.#withSession),
      condition.kind === 'steady lag' ? measure(handWritten) : undefined,
      condition.kind === 'steady lag' ? measure(atOwnVersion) : undefined,
      overlapMs ? overlap(overlapMs) : undefined,
    ])
    return {
      client: this.#name,
      plain,
      unpinned,
      session,
      byHand,
      ownVersion,
      overlapping,
      sinceWriteMs,
      writes: this.#writePairs.splice(0),
      exchanges: network.exchangesOf(this.#name),
      hasWarned: this.#hasWarned,
      stallWarnings: { before, after: this.#stallWarnings },
      hasMarkedToken,
    }
  }

  async #writeDuring(read: Promise<ReadResult>, limit: Limit | undefined): Promise<ReadResult> {
    while (!(await Promise.race([read, delay(this.#server.clock, BUSY_INTERVAL_MS)])))
      await this.write(['create'], limit)
    return read
  }

  /** @param only the object's name, if the read is a GET */
  async #measure(response: Promise<unknown>, only: string | undefined): Promise<ReadResult> {
    const { clock } = this.#server
    const startedAt = clock.now()
    const isRead = ([name]: [string, number]): boolean => name === (only ?? name)
    const own = [...this.#values].filter(isRead)
    const foreign = [...this.#foreignVersions].filter(isRead)
    let objects: readonly ConfigMap[] = []
    try {
      const body = await response
      objects = (body as Partial<KubeList<ConfigMap>>).items ?? [body as ConfigMap]
    } catch (error) {
      const outcome = String(error)
      if (!isNotFound(outcome)) return { outcome, ms: clock.now() - startedAt, hasTries: triesOf(error) !== undefined }
    }
    const versions = new Map(objects.map(({ metadata }) => [metadata!.name!, Number(metadata!.resourceVersion)]))
    const values = new Map(objects.map(({ metadata, data }) => [metadata?.name, Number(data.value)]))
    // Values only grow. A higher one is from an update that was stored although it timed out.
    const isFresh = own.every(([name, value]) => (values.get(name) ?? 0) >= value)
    const isCurrent = isFresh && foreign.every(([name, version]) => (versions.get(name) ?? 0) >= version)
    return { outcome: isFresh ? 'fresh' : 'stale', ms: clock.now() - startedAt, versions, isCurrent }
  }

  #path(name?: string): string {
    return `/api/v1/namespaces/${this.#namespace}/configmaps${name ? `/${name}` : ''}`
  }
}
