// Runs each row of "How long can a call take?" in docs/client/retries.md, through axios.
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
const SHORT_MS = 5000

interface Cause {
  readonly script: Parameters<typeof scriptedFetch>[1]
  /** Matches the call's response or error. */
  readonly result: object
  call?(http: AxiosInstance): Promise<unknown>
}

const throttled = (seconds: number) => ({ status: 429, headers: { 'retry-after': String(seconds) } })

const CAUSES: Record<string, Cause> = {
  Throttling: {
    script: [throttled(1)],
    result: { response: { status: 429 } },
  },
  'A stalled cache': {
    script: [configMap('a', '7'), ({ search }) => (search ? NOT_YET : configMapList('7'))],
    result: { status: 200 },
    call: (http) => http.patch(OBJECT).then(() => http.get(`${LIST}?resourceVersion=0`)),
  },
  'An outage': { script: [{ status: 502 }], result: { response: { status: 502 } } },
  'An earlier write to the object': {
    script: [{ after: 1e6 }],
    result: { code: 'ETIMEDOUT' },
    call(http) {
      void http.patch(OBJECT, undefined, { freshRead: { timeoutMs: Infinity } })
      return http.patch(OBJECT)
    },
  },
  'A silent server': { script: [{ after: 1e6 }], result: { code: 'ECONNABORTED' } },
}

async function run(cause: Cause, options: SessionOptions = {}) {
  const { script, call = (http) => http.get(OBJECT) } = cause
  const clock = new FakeClock(0)
  const adapter = axiosAdapter(scriptedFetch(clock, script).fetch, clock)
  const http = create({ baseURL: BASE, adapter })
  attachFreshRead(http, new FreshReadSession({ clock, random: () => 0, warn() {}, ...options }))
  const ended = call(http)
    .catch((error: unknown) => error)
    .then((result) => ({ result, ms: clock.now() }))
  await clock.step(300_000)
  return ended
}

describe.each(readTable(page, ['Cause']))('%s', (name, time, _then, limits) => {
  const cause = CAUSES[name]!
  const expectedMs = Number(/(\d+) s/.exec(time)![1]) * 1000

  it(`takes ${expectedMs} ms, to within a tenth`, async () => {
    const { result, ms } = await run(cause)
    expect(result).toMatchObject(cause.result)
    expect(Math.abs(ms - expectedMs)).toBeLessThanOrEqual(expectedMs / 10)
  })

  it.each(limits.match(/\w+/g)!)('is shortened by %s', async (option) => {
    const { result, ms } = await run(cause, { [option]: option === 'fallback' ? 'unpin' : SHORT_MS })
    expect(result).toMatchObject(cause.result)
    // The option interrupts no attempt, and under a stall the last pinned one takes three seconds.
    expect(ms).toBeLessThanOrEqual(SHORT_MS + (name === 'A stalled cache' ? 3000 : 0))
  })

  it('ends within timeoutMs', async () => {
    expect((await run(cause, { timeoutMs: SHORT_MS })).ms).toBeLessThanOrEqual(SHORT_MS)
  })
})
