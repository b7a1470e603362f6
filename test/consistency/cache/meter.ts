import type { Clock } from '@freshread/client'

export type Fetch = (url: string, init: RequestInit) => Promise<Response>

/** A point in a run. Many things happen in one millisecond of a fake clock, so `order` breaks ties. */
export interface Moment {
  readonly order: number
  readonly ms: number
}

/** The objects that a read request selects. An empty string means no restriction. */
export interface Scope {
  readonly resource: string
  readonly namespace: string
  /** The object's name, from the path or from a `metadata.name` selector. */
  readonly name: string
  readonly labelSelector: string
  readonly fieldSelector: string
}

export interface MeteredRequest {
  readonly sender: string
  /** Distinguishes the caches of a sender that has started several. Otherwise it is 0. */
  readonly cacheIndex: number
  readonly kind: 'get' | 'list' | 'watch' | 'other'
  readonly text: string
  readonly scope: Scope
  readonly sent: Moment
  /** When the headers arrived or the request failed or was aborted. */
  ended?: Moment
  status?: number
  /** The bytes of the body that the client has read. */
  bytes: number
  /** The client has read the whole response, and has no reason to retry. */
  isComplete?: boolean
}

export interface Cost {
  readonly requests: number
  readonly bytes: number
}

const RESOURCE_PATH =
  /^\/(?:api|apis\/[^/]+)\/[^/]+(?:\/namespaces\/(?<namespace>[^/]+))?\/(?<resource>[^/]+)(?:\/(?<name>[^/]+))?$/

/** Records the requests that clients send, and the sizes of the responses. */
export class Meter {
  readonly requests: MeteredRequest[] = []
  readonly #clock: Clock
  #order = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  now(): Moment {
    return { order: ++this.#order, ms: this.#clock.now() }
  }

  wrap(sender: string, fetch: Fetch, cacheIndex = 0): Fetch {
    return async (url, init) => {
      const request: MeteredRequest = { sender, cacheIndex, ...describe(url, init), sent: this.now(), bytes: 0 }
      this.requests.push(request)
      const end = (): void => void (request.ended ??= this.now())
      init.signal?.addEventListener('abort', end)
      const response = await fetch(url, init).finally(() => {
        end()
        init.signal?.removeEventListener('abort', end)
      })
      request.status = response.status
      const counter = new TransformStream<Uint8Array, Uint8Array>({
        transform(chunk, controller) {
          request.bytes += chunk.length
          controller.enqueue(chunk)
        },
        flush() {
          request.isComplete = response.status < 429
        },
      })
      return new Response(response.body?.pipeThrough(counter), response)
    }
  }

  /** Returns the GETs, lists and watches that are sent while `work` runs. */
  async readsDuring(work: () => Promise<unknown>): Promise<MeteredRequest[]> {
    const start = this.requests.length
    await work()
    return this.requests.slice(start).filter(({ kind }) => kind !== 'other')
  }
}

export function costOf(requests: readonly MeteredRequest[]): Cost {
  return { requests: requests.length, bytes: requests.reduce((sum, { bytes }) => sum + bytes, 0) }
}

export function isSameScope(a: MeteredRequest, b: MeteredRequest): boolean {
  return a.kind === b.kind && JSON.stringify(a.scope) === JSON.stringify(b.scope)
}

function describe(url: string, { method = 'GET' }: RequestInit): Pick<MeteredRequest, 'kind' | 'text' | 'scope'> {
  const { pathname, search, searchParams } = new URL(url)
  const path = RESOURCE_PATH.exec(pathname)?.groups
  const fieldSelector = searchParams.get('fieldSelector') ?? ''
  const scope = {
    resource: path?.['resource'] ?? '',
    namespace: path?.['namespace'] ?? '',
    name: path?.['name'] ?? /metadata\.name==?([^,]+)/.exec(fieldSelector)?.[1] ?? '',
    labelSelector: searchParams.get('labelSelector') ?? '',
    fieldSelector,
  }
  const text = `${method} ${decodeURIComponent(pathname + search)}`
  if (method !== 'GET' || !path) return { kind: 'other', text, scope }
  if (searchParams.has('watch')) return { kind: 'watch', text, scope }
  return { kind: scope.name ? 'get' : 'list', text, scope }
}
