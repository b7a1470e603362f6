// Runs each row of the manual's tables of retries and of a pin's timing.
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { FreshReadSession, type SessionOptions } from '../../packages/client/src/index.ts'
import { withDeadline } from '../../packages/client/src/lib/deadline.ts'
import { LIST, OBJECT, setup, write } from '../../packages/client/test/support/stubs/scripted-session.ts'
import {
  LIST_NOT_YET,
  NOT_YET,
  STORAGE_BEHIND,
  type Scripted,
  configMap,
} from '../../packages/client/test/support/stubs/scripted.ts'
import { readTable } from '../../scripts/packaging/markdown.ts'

function rowsOf(path: string, columns: string[]) {
  const page = readFileSync(new URL(`../../docs/${path}`, import.meta.url), 'utf8')
  return readTable(page, columns)
}

const retryAfter = (status: number, seconds: number) => ({ status, headers: { 'retry-after': String(seconds) } })
const failure = (message: string) => ({ kind: 'Status', message })
/** The API server's response at a request's deadline. Its Status has no `kind`. */
const AT_DEADLINE: Scripted = {
  status: 504,
  headers: { 'audit-id': '1', 'content-type': 'text/plain; charset=utf-8' },
  body: {
    metadata: {},
    status: 'Failure',
    message: 'Timeout: request did not complete within the allotted timeout',
    reason: 'Timeout',
    details: {},
    code: 504,
  },
}

/** Maps each "Result" cell of the manual's table to the response sequences that test it. */
const RESULTS: Record<string, Scripted[][]> = {
  '429 `Too large resource version` with `Retry-After: 1`': [[LIST_NOT_YET]],
  '429 with `Retry-After: 8`': [[retryAfter(429, 8)]],
  '429 with a `Retry-After` that doubles up to 32': [[1, 2, 4, 8, 16, 32].map((seconds) => retryAfter(429, seconds))],
  '429 with `Retry-After: 0`': [[retryAfter(429, 0)]],
  '429 with a `Retry-After` above a minute': [[retryAfter(429, 61)]],
  '429 without `Retry-After`': [[{ status: 429 }]],
  '5xx with `Retry-After: 8`': [500, 503, 504].map((status) => [retryAfter(status, 8)]),
  "A network error, 502, 503, a gateway's 504 or the API server's 504 at the request's deadline": [
    [{ broken: true }],
    ...[502, 503, 504].map((status) => [{ status }]),
    [AT_DEADLINE],
  ],
  '500 from storage, unless it is about size or space': [
    'etcdserver: leader changed',
    'rpc error: code = Unknown desc = database is locked',
  ].map((message) => [{ status: 500, body: failure(message) }]),
  '503 with `Retry-After: 5` from an API server that is starting or stopping': [
    'the request has been made before all known HTTP paths have been installed, please try again',
    'apiserver is shutting down',
    'wait for storage version registration to complete for resource: configmaps, last seen error: <nil>',
  ].map((message) => [{ ...retryAfter(503, 5), body: failure(message) }]),
  '409 about a quota that has just changed': ['resourcequotas', 'clusterresourcequotas'].map((kind) => [
    { status: 409, body: { kind: 'Status', reason: 'Conflict', details: { kind, name: 'quota' } } },
  ]),
  'Any other 5xx with `Retry-After`': [
    [retryAfter(500, 5)],
    [retryAfter(503, 5)],
    [{ ...retryAfter(503, 5), body: failure('error trying to reach service: apiserver is shutting down') }],
  ],
  'Any other 4xx, or 501': [400, 403, 404, 409, 501].map((status) => [{ status }]),
  '408, any other 500, or any other 504 from the API server': [
    ...[408, 500].map((status) => [{ status }]),
    [{ status: 500, body: failure('etcdserver: request is too large') }],
    [{ status: 504, body: failure('Timeout: request did not complete within requested timeout') }],
  ],
  '429 from a PodDisruptionBudget': [
    [{ ...retryAfter(429, 10), body: failure("violate the pod's disruption budget") }],
  ],
}
const REQUESTS: Record<string, RequestInit[]> = { Read: [{}], Write: [write], Any: [{}, write] }

const datedRows = rowsOf('reference/retry-rules.md', ['Request', 'Result'])
const originalRows = rowsOf('reference/original-defaults.md', ['Request', 'Result'])
const isSameCase = (a: string[], b: string[]) => a[0] === b[0] && a[1] === b[1]

it("the original defaults' table has only rows of the date's table", () => {
  expect(originalRows.filter((row) => !datedRows.some((dated) => isSameCase(row, dated)))).toEqual([])
})

// The checker in test/consistency/operations runs the original table, also with the date.
it("under the date, an operation outlasts a failure as with the original table's options", () => {
  const original = rowsOf('reference/original-defaults.md', ['Kind', 'Outage'])
  const seconds = new FreshReadSession().options.waitForServerMs / 1000
  expect(rowsOf('reference/retry-rules.md', ['Kind', 'Examples']).map((row) => row.toSpliced(1, 1))).toEqual(
    original.map((row) => row.map((cell) => (/waitForServerMs|resilient/.test(cell) ? `${seconds} s` : cell))),
  )
})

/** The seconds between each response and the next attempt. */
const delaysOf = (times: number[], { after = 0 }: Scripted) =>
  times.slice(1).map((time, index) => (time - times[index]! - after) / 1000)

/** Expands a cell such as "0.5, then every 1 s for 60 s" to its delays. The last one ends at that time. */
function expand(cell: string): string {
  const match = /^(?:(.*), then )?every (\d+) s for (\d+) s$/i.exec(cell)
  if (!match) return cell
  const delays = match[1]?.split(', ').map(Number) ?? []
  const interval = Number(match[2])
  const remaining = delays.reduce((time, delay) => time - delay, Number(match[3]))
  for (let left = remaining; left > 0; left -= interval) delays.push(Math.min(interval, left))
  return delays.join(', ')
}

describe.each<[string, SessionOptions, string[][]]>([
  ['without options', {}, originalRows],
  ['with the date', { warn: () => {} }, []],
  ['with the three flags', { resilient: true, fallback: 'wait', orderWrites: true, warn: () => {} }, []],
])('%s', (_name, options, differences) => {
  const [pinnedRow, ...retryRows] = datedRows.map((row) =>
    row.with(3, differences.find((other) => isSameCase(row, other))?.[2] ?? expand(row[3]!)),
  )

  it.each([pinnedRow!])('%s: %s', async (_request, _result, reason, expected) => {
    const respond = ({ searchParams }: URL) => (searchParams.has('resourceVersion') ? NOT_YET : configMap('a', '7'))
    const { fetch, clock, session, times } = setup([respond], options)
    const reasons = new Set<string>()
    session.on('wait', (event) => reasons.add(`\`${event.reason}\``))
    await fetch(LIST, write)
    const [response] = await Promise.all([fetch(`${LIST}?resourceVersion=0`), clock.step(300_000)])
    const delays = delaysOf(times().slice(1, -1), NOT_YET)
    expect(`${delays.join(', ')}, then it drops the pin`).toBe(expected)
    expect([...reasons].join()).toBe(reason)
    expect(response.status).toBe(200)
  })

  it.each(retryRows)('%s: %s', async (request, result, reason, delays) => {
    for (const init of REQUESTS[request]!) {
      for (const script of RESULTS[result]!) {
        const { fetch, clock, session, times } = setup(script, options)
        const reasons = new Set<string>()
        session.on('wait', (event) => reasons.add(`\`${event.reason}\``))
        await Promise.allSettled([fetch(LIST, init), clock.step(300_000)])
        expect(delaysOf(times(), script[0]!).join(', ') || 'None').toBe(delays)
        expect([...reasons].join()).toBe(delays === 'None' ? '' : reason)
      }
    }
  })
})

it('a read retries a 503 with Retry-After for 90 seconds', async () => {
  const { fetch, clock, times } = setup([retryAfter(503, 1)], { warn: () => {} })
  await Promise.all([fetch(LIST), clock.step(300_000)])
  expect(times().at(-1)).toBeGreaterThan(85_000)
  expect(times().at(-1)).toBeLessThanOrEqual(90_000)
})

interface Read {
  readonly url?: string
  readonly signal?: AbortSignal
  readonly timeoutMs?: number
  readonly pinTimeoutMs?: number
  readonly response?: Scripted
  readonly isSecond?: boolean
}

const getAndList = (read: Read) => [read, { ...read, url: LIST }]

const READS: Record<string, Read[]> = {
  'A GET': [{}],
  'A LIST, which is more expensive for etcd': [{ url: LIST }],
  "With a signal, or a timeout for each attempt such as axios's": [
    ...getAndList({ signal: new AbortController().signal }),
    { url: `${OBJECT}?timeout=10s` },
  ],
  'With `timeoutMs: 20_000`': getAndList({ timeoutMs: 20_000 }),
  'With `timeoutMs: 2000`, too short to wait for the 504': getAndList({ timeoutMs: 2000 }),
  'With `pinTimeoutMs: 250`': getAndList({ pinTimeoutMs: 250 }),
  'Behind a gateway that returns 504 after two seconds': getAndList({ response: { status: 504, after: 2000 } }),
  'If the 504 has no `Retry-After`, because storage is behind too': getAndList({ response: STORAGE_BEHIND }),
  'If the server rejects the pin with 400, 422, 500 or 501': [400, 422, 500, 501].map((status) => ({
    response: { status },
  })),
  'After another read has met the stall': getAndList({ isSecond: true }),
}

it.each(rowsOf('internals/pin-timing.md', ['Read', 'Pinned attempts']))('%s', async (read, attempts, time) => {
  for (const { url = OBJECT, response = NOT_YET, pinTimeoutMs = Infinity, isSecond, ...limits } of READS[read]!) {
    const respond = ({ searchParams }: URL) => (searchParams.has('resourceVersion') ? response : configMap('a', '7'))
    const { fetch, clock, session } = setup([respond], { pinTimeoutMs })
    await fetch(LIST, write)
    if (isSecond) await Promise.all([fetch(OBJECT), clock.step(7000)])
    const { pinned } = session.stats()
    const startedAt = clock.now()
    const endedAt = withDeadline(clock, limits, (signal) => fetch(url, { signal: signal ?? null })).then(({ ok }) =>
      ok ? clock.now() : Infinity,
    )
    await clock.step(60_000)
    expect(`${((await endedAt) - startedAt) / 1000} s`).toBe(time)
    expect(session.stats().pinned - pinned).toBe(Number(attempts))
  }
})
