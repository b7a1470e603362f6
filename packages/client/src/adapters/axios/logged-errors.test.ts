import { Agent } from 'node:https'
import { format, inspect } from 'node:util'
import axios, { type AxiosError, type AxiosRequestConfig, create } from 'axios'
import axiosRetry from 'axios-retry'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  PODS,
  type RecordingServer,
  instantSession,
  reply,
  startRecordingServer,
} from '../../../test/support/stubs/recording-server.ts'
import { attachFreshRead } from './axios.ts'

const BODY = { stringData: { password: 'hunter-body' } }

let server: RecordingServer
beforeEach(async () => {
  server = await startRecordingServer()
  return server.close
})

/** The output of the console, of a JSON logger, and of Node for an uncaught error. */
function logsOf(error: unknown): string {
  const uncaught = inspect(error, { depth: null, customInspect: false })
  return (
    format('%o', error) + inspect(error, { depth: null }) + JSON.stringify([error, { ...(error as object) }]) + uncaught
  )
}

describe.each(['http', 'fetch'])("with axios's %s adapter", (adapter) => {
  function start() {
    const headers = { authorization: 'Bearer hunter-token' }
    const httpsAgent = new Agent({ key: 'hunter-key' })
    const http = create({ baseURL: server.url, adapter, headers, httpsAgent, proxy: false })
    attachFreshRead(http, instantSession())
    const fail = (config?: AxiosRequestConfig): Promise<AxiosError> =>
      http.post(`${PODS}?a=hunter-url`, BODY, { params: { b: 'hunter-param' }, ...config }).then(
        () => expect.unreachable(),
        (error: AxiosError) => error,
      )
    return { http, fail }
  }

  it.each<[string, AxiosRequestConfig]>([
    ['a 403', {}],
    ["a request with axios's redact", { redact: ['cookie'] }],
    ["an aborted request with axios's redact", { redact: ['cookie'], signal: AbortSignal.abort() }],
    ['a request that bypasses the session', { freshRead: false }],
  ])('the error of %s prints no credential or body', async (_, config) => {
    server.replies.push(reply(403))
    const error = await start().fail(config)
    expect(logsOf(error)).not.toContain('hunter')
    expect(inspect(error)).toContain(PODS)
  })

  it('error.request prints no credential after an error status', async () => {
    server.replies.push(reply(403))
    const { request } = await start().fail()
    expect(inspect(request, { depth: null })).not.toContain('hunter')
    expect(JSON.stringify({ request })).toContain(PODS)
  })

  it('error.request prints no credential after a timeout', async () => {
    server.replies.push(() => {})
    const { request } = await start().fail({ timeout: 20 })
    expect(inspect(request, { depth: null })).not.toContain('hunter')
    expect(JSON.stringify({ request })).toContain(PODS)
  })

  it('a successful response prints no credential', async () => {
    const response = await start().http.get(PODS)
    expect(inspect(response, { depth: null })).not.toContain('hunter')
    expect(JSON.stringify(response)).not.toContain('hunter')
  })

  it('a request that is already aborted prints no credential or body', async () => {
    expect(logsOf(await start().fail({ signal: AbortSignal.abort() }))).not.toContain('hunter')
  })

  it('a request whose cancel token has been used prints no credential or body', async () => {
    const { token, cancel } = axios.CancelToken.source()
    cancel()
    expect(logsOf(await start().fail({ cancelToken: token }))).not.toContain('hunter')
  })

  it('an error with an asynchronous interceptor prints no credential or body', async () => {
    const { http, fail } = start()
    http.interceptors.request.use(async (config) => config)
    expect(logsOf(await fail({ signal: AbortSignal.abort() }))).not.toContain('hunter')
  })

  it('a request that is aborted in flight prints no credential or body', async () => {
    const controller = new AbortController()
    server.replies.push(() => controller.abort())
    expect(logsOf(await start().fail({ signal: controller.signal }))).not.toContain('hunter')
  })

  it('a later interceptor sees the whole config, until it aborts the request', async () => {
    const http = create({ baseURL: server.url, adapter })
    const controller = new AbortController()
    let seen = ''
    http.interceptors.request.use((config) => {
      seen = JSON.stringify(config)
      controller.abort()
      return config
    })
    attachFreshRead(http, instantSession())
    const error: unknown = await http.post(PODS, BODY, { signal: controller.signal }).catch((thrown) => thrown)
    expect(seen).toContain('hunter-body')
    expect(logsOf(error)).not.toContain('hunter')
  })

  it("an error's fields stay readable, and its config can be changed and resent", async () => {
    const { http, fail } = start()
    server.replies.push(reply(401))
    const { config, request, response } = await fail()
    expect(config!.headers.get('authorization')).toBe('Bearer hunter-token')
    expect(request).toBe(response!.request)
    expect(request.method).toBe('POST')
    config!.data = '{"changed":true}'
    await http({ ...config })
    expect(server.requests[1]).toMatchObject({ url: server.requests[0]!.url, body: '{"changed":true}' })
  })

  it('axios-retry resends the whole request, and its last error is safe to log', async () => {
    const { http, fail } = start()
    axiosRetry(http, { retries: 1, retryCondition: () => true })
    server.replies.push(reply(409), reply(409))
    expect(logsOf(await fail())).not.toContain('hunter')
    expect(server.requests[1]).toMatchObject({
      headers: { authorization: 'Bearer hunter-token' },
      body: JSON.stringify(BODY),
    })
  })

  it('axios refuses to send a summary, which lacks the query', async () => {
    const { http, fail } = start()
    server.replies.push(reply(403))
    const summary = JSON.parse(JSON.stringify((await fail()).config)) as AxiosRequestConfig
    for (const send of [http, axios]) await expect(send(summary)).rejects.toThrow('resend the config itself')
    expect(server.requests).toHaveLength(1)
  })
})

it.each(['axios-1.7'])('with %s, an aborted request prints no credential or body', async (name) => {
  const library: typeof axios = (await import(name)).default
  const http = library.create({ baseURL: server.url, headers: { authorization: 'Bearer hunter-token' } })
  attachFreshRead(http, instantSession())
  const error = await http.post(PODS, BODY, { signal: AbortSignal.abort() }).catch((thrown) => thrown)
  expect(library.isCancel(error)).toBe(true)
  expect(logsOf(error)).not.toContain('hunter')
})
