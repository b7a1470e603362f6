// Runs each row of "How long can a call take?" in docs/client/retries.md, with the README's axios instance.
import { readFileSync } from 'node:fs'
import { type AxiosInstance, create } from 'axios'
import { describe, expect, it } from 'vitest'
import { FreshReadSession, type SessionOptions, attachFreshRead } from '../../packages/client/src/axios.ts'
import { BASE, LIST, OBJECT } from '../../packages/client/test/support/stubs/scripted-session.ts'
import { NOT_YET, configMap, configMapList, scriptedFetch } from '../../packages/client/test/support/stubs/scripted.ts'
import { FakeClock } from '../../packages/mock-server/src/index.ts'
import { readTable } from '../../scripts/packaging/markdown.ts'
import { axiosAdapter } from '../consistency/wiring/transports.ts'

const page = readFileSync(new URL('../../docs/client/retries.md', import.meta.url), 'utf8')
const AXIOS_TIMEOUT_MS = 10_000
const SHORT_MS = 5000

interface Cause {
  /** One script for each time in the row. */
  readonly scripts: Parameters<typeof scriptedFetch>[1][]
  /** Matches the call's response or error. */
  readonly result: object
  call?(http: AxiosInstance): Promise<unknown>
}

const throttled = (seconds: number) => ({ status: 429, headers: { 'retry-after': String(seconds) } })
const slowList = { ...configMapList('7'), after: 3000 }

const CAUSES: Record<string, Cause> = {
  Throttling: {
    scripts: [[throttled(1)], [1, 2, 4, 8, 16, 32, 50].map(throttled)],
    result: { response: { status: 429 } },
  },
  'A stalled cache': {
    scripts: [[configMap('a', '7'), ({ search }) => (search ? NOT_YET : slowList)]],
    result: { status: 200 },
    call: (http) => http.patch(OBJECT).then(() => http.get(`${LIST}?resourceVersion=0`)),
  },
  'An outage': { scripts: [[{ status: 502 }]], result: { response: { status: 502 } } },
  'An earlier write to the same object': {
    scripts: [[{ after: 1e6 }]],
    result: { code: 'ETIMEDOUT' },
    call(http) {
      void http.patch(OBJECT, undefined, { timeout: 0, freshRead: { timeoutMs: Infinity } })
      return http.patch(OBJECT)
    },
  },
  'A silent server': { scripts: [[{ after: 1e6 }]], result: { code: 'ECONNABORTED' } },
}

async function run(cause: Cause, index: number, given: SessionOptions & { timeout?: number } = {}) {
  const { timeout = AXIOS_TIMEOUT_MS, ...options } = given
  const { scripts, call = (http) => http.get(OBJECT) } = cause
  const clock = new FakeClock(0)
  const adapter = axiosAdapter(scriptedFetch(clock, scripts[index]!).fetch, clock)
  const http = create({ baseURL: BASE, timeout, adapter })
  attachFreshRead(http, new FreshReadSession({ clock, random: () => 0, warn() {}, ...options }))
  const ended = call(http)
    .catch((error: unknown) => error)
    .then((result) => ({ result, ms: clock.now() }))
  await clock.step(300_000)
  return ended
}

function timesIn(cell: string): number[] {
  if (cell.includes("axios's `timeout`")) return [AXIOS_TIMEOUT_MS]
  return [...cell.matchAll(/(\d+) (s|min)\b/g)].map(([, count, unit]) => Number(count) * (unit === 's' ? 1000 : 60_000))
}

describe.each(readTable(page, ['Cause']))('%s', (name, time, _then, limit) => {
  const cause = CAUSES[name]!
  const option = limit.slice(1, -1)

  it.each(timesIn(time).map((ms, index) => [ms, index]))(
    'takes %i ms, to within a tenth',
    async (expectedMs, index) => {
      const { result, ms } = await run(cause, index)
      expect(result).toMatchObject(cause.result)
      expect(Math.abs(ms - expectedMs)).toBeLessThanOrEqual(expectedMs / 10)
    },
  )

  it(`is shortened by ${option}`, async () => {
    const { result, ms } = await run(cause, 0, { [option]: SHORT_MS })
    expect(result).toMatchObject(cause.result)
    // The option interrupts no attempt, and under a stall the last pinned one and the plain list take three seconds each.
    expect(ms).toBeLessThanOrEqual(SHORT_MS + (name === 'A stalled cache' ? 6000 : 0))
  })

  it('ends within timeoutMs', async () => {
    expect((await run(cause, 0, { timeoutMs: SHORT_MS })).ms).toBeLessThanOrEqual(SHORT_MS)
  })
})
