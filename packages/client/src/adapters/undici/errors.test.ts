import { Agent, RetryAgent, fetch, interceptors } from 'undici'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listen } from '../../../test/support/http-front.ts'
import { NOT_YET, type Scripted, configMap, scriptedFetch } from '../../../test/support/stubs/scripted.ts'
import { systemClock } from '../../lib/clock.ts'
import { triesOf } from '../../failures/history.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { wrapFetch } from '../fetch/fetch.ts'
import { freshReadInterceptor } from './undici.ts'

const LIST = '/api/v1/namespaces/default/configmaps'
const CACHED_OBJECT = `${LIST}/a?resourceVersion=0`
const NOW = { 'retry-after': '0' }
const BEHIND: Scripted = {
  ...NOT_YET,
  after: 0,
  headers: NOW,
  body: { kind: 'Status', message: 'Too large resource version' },
}
const THROTTLED: Scripted = { status: 429, headers: NOW }
const OK = configMap('a', '7')

async function serve(script: Scripted[]) {
  const server = scriptedFetch(systemClock, script)
  const { url, close } = await listen(server.fetch)
  onTestFinished(close)
  return { url, queries: () => server.sent.map((request) => new URL(request.url).search) }
}

describe.each([
  ['responseError()', () => new Agent().compose(interceptors.responseError())],
  ['a RetryAgent', () => new RetryAgent(new Agent(), { maxRetries: 0 })],
])('over %s', (_, createAgent) => {
  async function start(script: Scripted[]) {
    const { url, queries } = await serve(script)
    const dispatcher = createAgent().compose(freshReadInterceptor(new FreshReadSession()))
    const send = (method: string, path: string) => dispatcher.request({ origin: url, method, path })
    return { send, queries }
  }

  it("the interceptor handles its pin's 504", async () => {
    const { send, queries } = await start([OK, BEHIND, BEHIND, OK])
    await send('POST', LIST)
    expect((await send('GET', CACHED_OBJECT)).statusCode).toBe(200)
    expect(queries().slice(1)).toEqual(Array(3).fill('?resourceVersion=7'))
  })

  it.each(['GET', 'POST'])('the interceptor retries a %s after 429', async (method) => {
    const { send } = await start([THROTTLED, OK])
    expect((await send(method, LIST)).statusCode).toBe(200)
  })

  it("the caller receives the agent's error when the session gives up", async () => {
    const { send } = await start([{ status: 429, headers: { 'retry-after': '106' } }])
    const error = await send('GET', LIST).catch((thrown) => thrown)
    expect(error).toMatchObject({ statusCode: 429 })
    expect(triesOf(error)).toMatchObject([{ status: 429, outcome: 'throttled' }])
  })

  it('wrapFetch retries after 429', async () => {
    const { url } = await serve([THROTTLED, OK])
    const response = await wrapFetch(fetch, new FreshReadSession())(url + LIST, { dispatcher: createAgent() })
    expect(response.status).toBe(200)
  })
})

it('a thrown 404 ends the pin of its object', async () => {
  const { url, queries } = await serve([OK, { status: 404 }, OK])
  const dispatcher = new Agent().compose(interceptors.responseError(), freshReadInterceptor(new FreshReadSession()))
  const get = () => dispatcher.request({ origin: url, method: 'GET', path: CACHED_OBJECT })
  await dispatcher.request({ origin: url, method: 'POST', path: LIST })
  await expect(get()).rejects.toMatchObject({ statusCode: 404 })
  await get()
  expect(queries().at(-1)).toBe('')
})

it("a read of undici's fetch keeps its pin after a 504", async () => {
  const { url, queries } = await serve([OK, BEHIND, OK])
  const dispatcher = new Agent().compose(freshReadInterceptor(new FreshReadSession()))
  await fetch(url + LIST, { method: 'POST', dispatcher })
  await fetch(url + CACHED_OBJECT, { dispatcher })
  expect(queries().slice(1)).toEqual(['?resourceVersion=7', '?resourceVersion=7'])
})
