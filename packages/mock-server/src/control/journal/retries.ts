// No header marks a request as a retry, so only its content and timing can. A wrong link misleads more than a missing
// one, so a request counts as a retry only if it obeys a Retry-After, and can belong to only one earlier request.
import type { KubeRequest } from '../../apiserver/wire/message.ts'

/** Clients add up to half of the Retry-After at random. */
const JITTER_FACTOR = 1.5
/** Timers and clocks are not exact, and a client can be busy. */
const EARLY_MS = 20
const LATE_MS = 1000
/** Limits the memory and the time for each request while a throttle rejects many. */
const MAX_EXPECTED = 200

const CLIENT_HEADERS = ['user-agent', 'authorization', 'impersonate-user']

interface Expected {
  readonly id: number
  readonly request: Pick<KubeRequest, 'method' | 'path' | 'query' | 'headers' | 'body'>
  readonly from: number
  readonly until: number
}

/** Recognizes the retries of requests whose response had a `Retry-After`. */
export class RetryDetector {
  #expected: readonly Expected[] = []

  /** Records that the request with the journal id `id` was asked to retry after `seconds`. */
  expect(id: number, { method, path, query, headers, body }: KubeRequest, seconds: number, now: number): void {
    const request = { method, path, query, headers, body }
    const [from, until] = [now + seconds * 1000 - EARLY_MS, now + seconds * 1000 * JITTER_FACTOR + LATE_MS]
    this.#expected = [...this.#expected, { id, request, from, until }].slice(-MAX_EXPECTED)
  }

  /** Returns the id of the request that an arriving one retries. An earlier request is compared only with its next copy. */
  take(request: KubeRequest, now: number): number | undefined {
    if (this.#expected.length === 0) return undefined
    const open = this.#expected.filter(({ until }) => now <= until)
    const same = open.filter((expected) => isSame(expected.request, request))
    this.#expected = open.filter((expected) => !same.includes(expected))
    return same.length === 1 && now >= same[0]!.from ? same[0]!.id : undefined
  }
}

function isSame(a: Expected['request'], b: KubeRequest): boolean {
  return (
    a.method === b.method &&
    a.path === b.path &&
    a.query === b.query &&
    CLIENT_HEADERS.every((name) => a.headers[name] === b.headers[name]) &&
    a.body?.length === b.body?.length &&
    (a.body?.every((byte, index) => byte === b.body![index]) ?? true)
  )
}
