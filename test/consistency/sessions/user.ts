import type { StorageHistory } from '../history/storage-history.ts'
import type { HttpResponse } from '../../../packages/client/test/support/http-clients.ts'
import type { ClientRequest, Client } from './clients.ts'
import { type Network, ATTEMPT_HEADER, type Attempt } from './network.ts'
import { type Floor, PIN_WINDOW_MS, SessionFloors, higher } from './guarantees.ts'
import type { RequestSpec } from './requests.ts'
import type { RunLog } from './run-log.ts'

/** The metadata of an object, a list or a Status. */
export interface Meta {
  readonly metadata?: {
    readonly name?: string
    readonly namespace?: string
    readonly resourceVersion?: string
    readonly continue?: string
  }
}

/** The body of any response. */
export interface Body extends Meta {
  readonly kind?: string
  readonly message?: string
  readonly items?: readonly Meta[]
  readonly rows?: readonly { readonly object: Meta }[]
}

/** A request in flight. */
export interface PendingRequest {
  /** The line of the run's log that records the request. */
  readonly line: number
  readonly history: StorageHistory
  /** The oldest revision that the response may show. */
  readonly floor: Floor | undefined
}

/** A response, and the attempt that produced it. */
export interface ParsedResponse {
  readonly status: number
  readonly body: Body
  readonly attempt: Attempt
  readonly line: number
}

/** A simulated user who reads and writes, with or without a session. */
export class User {
  readonly name: string
  /** The session's `plainReads` option, or `undefined` if the user has no session. */
  readonly plainReads: 'after-write' | 'pin' | 'keep' | undefined
  /** The minimum revisions that the session's reads must reflect. */
  floors: SessionFloors | undefined
  /** The last resourceVersion seen for each object, by storage key. */
  readonly seen = new Map<string, string>()
  /** The resourceVersion of the last complete list, by storage prefix. */
  readonly lists = new Map<string, string>()
  readonly log: RunLog
  readonly #network: Network
  readonly #client: Client
  #mayPin = false

  constructor(name: string, plainReads: User['plainReads'], client: Client, network: Network, log: RunLog) {
    this.name = name
    this.plainReads = plainReads
    this.log = log
    this.#client = client
    this.#network = network
    this.forget()
  }

  /**
   * Resets the minimum revisions after a restore from backup. Until the session notices the restore, it may still
   * request versions from before it.
   */
  forget(): void {
    this.#mayPin = this.floors !== undefined && this.plainReads !== 'keep'
    this.floors = this.plainReads && new SessionFloors()
  }

  /**
   * Logs a request before it is sent, and computes the oldest revision that its response may show.
   *
   * @param plain whether the request is a read without a resourceVersion
   * @param known the minimum revision that the session's earlier responses require
   */
  beginRequest({ method, path }: RequestSpec, plain = false, known?: Floor): PendingRequest {
    const line = this.log.append(`${this.name}: ${method} ${decodeURIComponent(path)}`)
    const { history } = this.#network
    // A read without a resourceVersion must be fully consistent unless the session adds a version to it. The session
    // adds none if it knows none, or if `plainReads` is 'keep'.
    const fresh = plain && this.plainReads && (this.plainReads === 'keep' || !(known || this.#mayPin))
    if (fresh) {
      return {
        line,
        history,
        floor: { revision: history.revision, guarantee: 'never staler than without a session', line },
      }
    }
    if (!plain || this.plainReads !== 'after-write') return { line, history, floor: known }
    const bound: Floor = { revision: this.#network.revisionAgo(PIN_WINDOW_MS), guarantee: 'bounded staleness', line }
    return { line, history, floor: higher(known, bound) }
  }

  /** Sends a request. Returns `undefined` if no response arrives. */
  async send(request: ClientRequest, pending: PendingRequest): Promise<ParsedResponse | undefined> {
    try {
      const response = await this.#client(request)
      const text = await response.text()
      const body = JSON.parse(text.startsWith('{') ? text : '{}') as Body
      const line = this.#logResult(
        pending,
        `${response.status} ${text.startsWith('{') ? summary(body) : text.slice(0, 40)}`,
      )
      return { status: response.status, body, attempt: this.attemptOf(response), line }
    } catch (error) {
      this.#logResult(pending, String(error))
      return undefined
    }
  }

  /** Sends a request, and returns the response without reading its body. */
  async open(request: ClientRequest, pending: PendingRequest): Promise<HttpResponse | undefined> {
    try {
      return await this.#client({ ...request, streamed: true })
    } catch (error) {
      this.#logResult(pending, String(error))
      return undefined
    }
  }

  /** Every client's attempts so far. */
  get attempts(): readonly Attempt[] {
    return this.#network.attempts
  }

  /** Returns the attempt that produced a response. */
  attemptOf(response: HttpResponse): Attempt {
    return this.#network.attempts[Number(response.header(ATTEMPT_HEADER))]!
  }

  /** Whether a backup was restored after the request was sent. Its response then cannot be checked. */
  isOutdated({ history }: { readonly history: StorageHistory }): boolean {
    return history !== this.#network.history
  }

  #logResult({ line }: PendingRequest, what: string): number {
    return this.log.append(`${this.name} (${line}): ${what}`)
  }
}

export const nameOf = ({ metadata }: Meta): string =>
  `${metadata!.namespace}/${metadata!.name}@${metadata!.resourceVersion}`

function summary(body: Body): string {
  if (body.kind === 'Status') return body.message ?? ''
  const items = body.items ?? body.rows?.map(({ object }) => object)
  return `version ${body.metadata?.resourceVersion}${items ? ` [${items.map(nameOf).join(' ')}]` : ''}`
}
