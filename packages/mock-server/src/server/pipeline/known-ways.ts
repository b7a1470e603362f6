import type { UserInfo } from '../../apiserver/resources/strategy.ts'
import type { OutputFormat } from '../../apiserver/endpoints/wire/encode.ts'
import type { ResponseHeaders } from '../../apiserver/endpoints/wire/headers.ts'
import type { KubeRequest } from '../../apiserver/endpoints/wire/message.ts'
import type { RequestInfo } from '../../apiserver/endpoints/wire/request-info.ts'
import type { Route } from '../../apiserver/endpoints/routing.ts'

/** What was found out about a request before its verb runs. */
export interface Way {
  readonly info: RequestInfo
  readonly route: Route
  readonly user: UserInfo
  /** How the answer is written. */
  readonly format: OutputFormat
  /** What any answer has. */
  readonly headers: ResponseHeaders
}

/** Most ways that are known at a time. */
const MOST = 1_000

/** Queries that say nothing of the way. */
const NO_MATTER = /^(resourceVersion=\d*)?$/

/**
 * Remembers the way of gets. Those with the same headers whose paths differ in the last segment only go the same way, but
 * for the name: to find it anew takes most of what a get costs.
 */
export class KnownWays {
  readonly #generation: () => number
  /** By headers, which a port reads once for all requests that have the same, and by the path up to the name. */
  readonly #ways = new Map<KubeRequest['headers'], Map<string, Way>>()
  #count = 0
  #known = -1
  #latest: KubeRequest['headers'] | undefined

  /** @param generation changes with everything that ways depend on, besides their requests */
  constructor(generation: () => number) {
    this.#generation = generation
  }

  /** The way of a request that is like one before it. */
  find({ method, headers, clientCertificate, path, query }: KubeRequest): Way | undefined {
    if (method !== 'GET' || clientCertificate !== undefined || !NO_MATTER.test(query)) return undefined
    const ways = this.#ways.get(headers)
    if (ways === undefined || this.#known !== this.#generation()) return undefined
    const start = path.lastIndexOf('/') + 1
    const way = ways.get(path.slice(0, start))
    if (way === undefined || start === path.length || path.includes('%')) return undefined
    const name = path.slice(start)
    const { segments } = way.info
    const info = { ...way.info, path, name, segments: segments.with(segments.length - 1, name) }
    return { ...way, info, route: { ...way.route, name } }
  }

  /** Whether there may be more requests like this one: its headers are those of the one before. */
  expects({ headers }: KubeRequest): boolean {
    const isRepeated = this.#latest === headers
    this.#latest = headers
    return isRepeated
  }

  /** Remembers a way, if it is one that others can go. */
  remember({ headers, path, query }: KubeRequest, way: Way): void {
    const { info, route } = way
    // What names a namespace is in two places of what is known.
    const differsInName = info.name === route.name && info.namespace === route.namespace
    if (route.verb !== 'get' || route.subresource !== undefined || !differsInName) return
    if (!path.endsWith(`/${info.name}`) || !NO_MATTER.test(query)) return
    const generation = this.#generation()
    if (this.#known !== generation || this.#count >= MOST) {
      this.#ways.clear()
      this.#count = 0
      this.#known = generation
    }
    let ways = this.#ways.get(headers)
    if (ways === undefined) this.#ways.set(headers, (ways = new Map()))
    ways.set(path.slice(0, path.lastIndexOf('/') + 1), way)
    this.#count++
  }
}
