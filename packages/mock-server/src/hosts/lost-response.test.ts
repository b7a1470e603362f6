import { connect } from 'node:http2'
import { connect as connectTcp } from 'node:net'
import { text } from 'node:stream/consumers'
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import { chromium } from '@playwright/test'
import axios from 'axios'
import { setupServer } from 'msw/node'
import pRetry from 'p-retry'
import { request as undiciRequest } from 'undici'
import { describe, expect, it, onTestFinished } from 'vitest'
import { findBrowser } from '../../../../test/support/browser/index.ts'
import { explore } from '../explore/explore.ts'
import { createKubeServer, type KubeServer } from '../server/kube-server.ts'
import { serve } from './http.ts'
import { kubeHandlers, setupKubeServer } from './msw.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const configMap = { metadata: { name: 'a' } }
const POST = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(configMap) }

const isStored = async (server: KubeServer) =>
  (await server.dump('configmaps')).some(({ metadata }) => metadata.name === 'a')

/** Each creates a ConfigMap, and resolves with any status that arrives. */
const CLIENTS: Record<string, (url: string) => Promise<unknown>> = {
  fetch: async (url) => (await fetch(url + PATH, POST)).status,
  undici: async (url) => (await undiciRequest(url + PATH, POST)).statusCode,
  axios: async (url) => (await axios.post(url + PATH, configMap, { validateStatus: null, proxy: false })).status,
  'client-node': (server) => {
    const config = new KubeConfig()
    config.loadFromClusterAndUser({ name: 'test', server, skipTLSVerify: true }, { name: 'admin' })
    return config
      .makeApiClient(CoreV1Api)
      .createNamespacedConfigMap({ namespace: 'default', body: configMap })
      .catch((error) => (typeof error.code === 'number' ? error.code : Promise.reject(error)))
  },
}

async function onPort(options = {}) {
  const served = await serve({ port: 0, ...options })
  onTestFinished(() => served.close())
  return served
}

async function underMsw() {
  const server = await setupKubeServer()
  onTestFinished(() => server.close())
  return { server, url: 'https://cluster.test' }
}

async function underOwnMsw() {
  const server = inProcess()
  const network = setupServer(...kubeHandlers(server))
  network.listen()
  onTestFinished(() => network.close())
  return { server, url: 'https://cluster.test' }
}

function inProcess(options = {}) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  return server
}

describe.each([
  ['lost', false],
  ['unanswered', true],
  ['crash', false],
])('the scheduled fault "%s" sends no HTTP response', (event, takesEffect) => {
  const schedule = (server: KubeServer) => server.control.schedule(`1 ${event}`, { crash() {} })

  describe.each([
    ['on a port', onPort],
    ['under MSW', underMsw],
  ])('%s', (_, start) => {
    it.each(Object.keys(CLIENTS))('%s rejects, and the next request succeeds', async (client) => {
      const { server, url } = await start()
      schedule(server)
      await expect(CLIENTS[client]!(url)).rejects.toThrow()
      expect(await isStored(server)).toBe(takesEffect)
      expect((await fetch(url + PATH)).status).toBe(200)
    })
  })

  it('server.fetch rejects with ECONNRESET, and the journal shows "no response"', async () => {
    const server = inProcess({ journalBodies: true })
    schedule(server)
    await expect(server.fetch(PATH, POST)).rejects.toMatchObject({ name: 'TypeError', cause: { code: 'ECONNRESET' } })
    expect(await isStored(server)).toBe(takesEffect)
    expect(server.journal.format()).toContain(`  #1 POST ${PATH} -> no response`)
  })

  it.each([
    ['HEAD', PATH],
    ['GET', `${PATH}?watch=true`],
    ['GET', '/version'],
  ])('%s %s rejects, and leaves no watch open', async (method, path) => {
    const server = inProcess()
    schedule(server)
    await expect(server.fetch(path, { method })).rejects.toThrow('breaks')
    expect((await server.control.state()).watches).toBe(0)
  })
})

it.each([
  ['on a port', onPort],
  ['under MSW', underMsw],
  ["under the user's own MSW", underOwnMsw],
])('axios and fetch report the code of a closed connection %s', async (_, start) => {
  const { server, url } = await start()
  server.control.schedule('1 lost, 2 unanswered')
  await expect(CLIENTS['axios']!(url)).rejects.toMatchObject({ code: 'ECONNRESET' })
  await expect(CLIENTS['fetch']!(url)).rejects.toMatchObject({ cause: { code: 'UND_ERR_SOCKET' } })
})

it.each(['curl/8', 'Mozilla/5.0'])(
  'a lost request closes the socket without sending any bytes (User-Agent: %s)',
  async (userAgent) => {
    const { server, url } = await onPort()
    server.control.schedule('1 lost')
    const socket = connectTcp(Number(new URL(url).port), '127.0.0.1')
    socket.write(`GET ${PATH} HTTP/1.1\r\nHost: localhost\r\nUser-Agent: ${userAgent}\r\nReferer: /\r\n\r\n`)
    expect(await text(socket)).toBe('')
  },
)

it('a lost request resets its HTTP/2 stream without response headers', async () => {
  const { server, url } = await onPort({ tls: true })
  server.control.schedule('1 lost')
  const session = connect(url, { rejectUnauthorized: false })
  onTestFinished(() => session.destroy())
  const outcome = new Promise((resolve) =>
    session.request({ ':path': PATH }).on('response', resolve).on('error', resolve),
  )
  expect(await outcome).toMatchObject({ code: 'ERR_HTTP2_STREAM_ERROR' })
})

const launchOptions = await findBrowser()

it.skipIf(!launchOptions)(
  'a browser does not repeat a lost request on a reused connection',
  { timeout: 60_000 },
  async () => {
    const { server, url } = await onPort()
    const browser = await chromium.launch(launchOptions)
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    // The request for an icon would use up the fault, and the connection with it.
    await page.route('**/favicon.ico', (route) => route.abort())
    await page.goto(`${url}/version`)
    await page.evaluate(async () => (await fetch('/version')).text())
    server.control.schedule('1 lost')
    const outcome = await page.evaluate(([path, init]) => fetch(path, init).then(({ status }) => status, String), [
      PATH,
      POST,
    ] as const)
    expect(outcome).toBe('TypeError: Failed to fetch')
    expect(server.journal.writes()).toHaveLength(1)
  },
)

it('a lost request fails with an error that p-retry treats as a network error', async () => {
  const server = inProcess()
  server.control.schedule('1 lost')
  expect((await pRetry(() => server.fetch(PATH, POST), { minTimeout: 0 })).status).toBe(201)
})

it.each(['lost', 'unanswered'])(
  'in explore(), the fault "%s" makes fetch reject with a network error',
  async (event) => {
    const outcomes: unknown[] = []
    await explore({
      async run({ fetch, schedule }) {
        const outcome = await fetch(PATH, POST).then(({ status }) => status, String)
        if (schedule !== '') outcomes.push(outcome)
      },
      eventually() {},
      schedules: { only: `1 ${event}` },
    })
    expect(outcomes[0]).toBe('TypeError: fetch failed')
  },
)

it('in explore(), a lost request to a real port fails with a socket error', async () => {
  const outcomes: unknown[] = []
  await explore({
    async run({ server, schedule }) {
      const served = await serve({ server, port: 0, control: 'off' })
      const outcome = await CLIENTS['undici']!(served.url).catch(({ code }) => code)
      if (schedule !== '') outcomes.push(outcome)
      await served.close()
    },
    eventually() {},
    outsideMs: 200,
    patience: Infinity,
    schedules: { only: '1 lost' },
  })
  expect(outcomes[0]).toBe('UND_ERR_SOCKET')
})
