import type { StorageHistory } from '../history/storage-history.ts'
import type { HttpResponse } from '../../../packages/client/test/http-clients.ts'
import type { Asked, Client } from './clients.ts'
import { type Network, TRY, type Try } from './network.ts'
import { type Floor, PIN_WINDOW_MS, Promised, higher } from './promise.ts'
import type { Wanted } from './requests.ts'
import type { Story } from './story.ts'

/** What every object, list and Status has. */
export interface Meta {
  readonly metadata?: {
    readonly name?: string
    readonly namespace?: string
    readonly resourceVersion?: string
    readonly continue?: string
  }
}

/** Any answer's body. */
export interface Body extends Meta {
  readonly kind?: string
  readonly message?: string
  readonly items?: readonly Meta[]
  readonly rows?: readonly { readonly object: Meta }[]
}

/** A request that is under way. */
export interface Asking {
  /** The line of the story that tells of it. */
  readonly line: number
  readonly history: StorageHistory
  /** How old its answer may be. */
  readonly floor: Floor | undefined
}

/** An answer, and what it was made from. */
export interface Answer {
  readonly status: number
  readonly body: Body
  readonly one: Try
  readonly line: number
}

/** Someone who reads and writes, through a session or without one. */
export class Person {
  readonly name: string
  /** What becomes of reads without a resource version; `undefined`: there is no session. */
  readonly plainReads: 'after-write' | 'pin' | 'keep' | undefined
  /** What the session must not fall behind. */
  promised: Promised | undefined
  /** By key: the last version that was shown. */
  readonly seen = new Map<string, string>()
  /** By prefix: the version of the last whole list. */
  readonly lists = new Map<string, string>()
  readonly story: Story
  readonly #network: Network
  readonly #client: Client
  #mayPin = false

  constructor(name: string, plainReads: Person['plainReads'], client: Client, network: Network, story: Story) {
    this.name = name
    this.plainReads = plainReads
    this.story = story
    this.#client = client
    this.#network = network
    this.forget()
  }

  /** After a restored backup, what was seen before it binds nobody; a session that has not noticed still pins it. */
  forget(): void {
    this.#mayPin = this.promised !== undefined && this.plainReads !== 'keep'
    this.promised = this.plainReads && new Promised()
  }

  /**
   * Writes down a request before it is sent.
   *
   * @param plain it is a read without a resource version
   * @param known what its answer must reflect by what the session was answered before
   */
  asks({ method, path }: Wanted, plain = false, known?: Floor): Asking {
    const line = this.story.tell(`${this.name}: ${method} ${decodeURIComponent(path)}`)
    const { history } = this.#network
    // Where nothing is known, or pins are kept off, a read without a version is as fresh as any.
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

  /** Sends a request; `undefined` when no answer came. */
  async send(asked: Asked, asking: Asking): Promise<Answer | undefined> {
    try {
      const given = await this.#client(asked)
      const text = await given.text()
      const body = JSON.parse(text.startsWith('{') ? text : '{}') as Body
      const line = this.#told(asking, `${given.status} ${text.startsWith('{') ? summary(body) : text.slice(0, 40)}`)
      return { status: given.status, body, one: this.tryOf(given), line }
    } catch (error) {
      this.#told(asking, String(error))
      return undefined
    }
  }

  /** Sends a request whose answer is read as it comes. */
  async open(asked: Asked, asking: Asking): Promise<HttpResponse | undefined> {
    try {
      return await this.#client({ ...asked, streamed: true })
    } catch (error) {
      this.#told(asking, String(error))
      return undefined
    }
  }

  /** Every client's attempts so far. */
  get tries(): readonly Try[] {
    return this.#network.tries
  }

  /** The try that an answer came from. */
  tryOf(given: HttpResponse): Try {
    return this.#network.tries[Number(given.header(TRY))]!
  }

  /** Whether a backup was restored since a request was sent: then its answer tells nothing. */
  isOutdated({ history }: { readonly history: StorageHistory }): boolean {
    return history !== this.#network.history
  }

  #told({ line }: Asking, what: string): number {
    return this.story.tell(`${this.name} (${line}): ${what}`)
  }
}

export const nameOf = ({ metadata }: Meta): string =>
  `${metadata!.namespace}/${metadata!.name}@${metadata!.resourceVersion}`

function summary(body: Body): string {
  if (body.kind === 'Status') return body.message ?? ''
  const items = body.items ?? body.rows?.map(({ object }) => object)
  return `version ${body.metadata?.resourceVersion}${items ? ` [${items.map(nameOf).join(' ')}]` : ''}`
}
