// Runs one scenario in a page. The page's own server plays the real cluster.
import { ws } from 'msw'
import { setupWorker } from 'msw/browser'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { blockRealClusters, kubeHandlers, setupKubeBrowser } from '../../src/hosts/browser.ts'
import { createKubeServer } from '../../src/index.ts'

const EXEC = '/api/v1/namespaces/default/pods/a/exec'
const WATCHES = ['/api/v1/secrets?watch=true', '/api/v1/services?watch=1', '/api/v1/watch/namespaces/default/pods']
const baseUrl = '/mock'
const NativeWebSocket = WebSocket
const warnings: string[] = []
console.warn = (message) => void warnings.push(String(message))

class FakeWebSocket extends EventTarget {
  constructor() {
    super()
    setTimeout(() => this.dispatchEvent(new Event('close')))
  }
}

/** The page's server accepts no upgrade, so every socket closes. */
function connect(path = EXEC): Promise<string> {
  return new Promise<string>((resolve) => {
    const socket = new WebSocket(`ws://${location.host}${path}`)
    socket.addEventListener('error', (event) => (event as ErrorEvent).message && resolve((event as ErrorEvent).message))
    socket.addEventListener('close', () => resolve('closed'))
  }).catch(String)
}

const forwardingLink = () => ws.link(/exec/).addEventListener('connection', ({ server }) => server.connect())

/** MSW logs the error that the link's connect() throws. */
async function isLinkBlocked(): Promise<boolean> {
  const errors: unknown[] = []
  console.error = (error) => void errors.push(error)
  await connect()
  return String(errors).includes('Blocked')
}

async function startWorker(...handlers: Parameters<typeof setupWorker>) {
  const worker = setupWorker(...handlers)
  await worker.start({ quiet: true, onUnhandledFrame: 'bypass' })
  return worker
}

const scenarios: Record<string, () => Promise<unknown>> = {
  async 'watches under the guard'() {
    await blockRealClusters()
    return (await Promise.all(WATCHES.map(connect))).every((outcome) => outcome.includes('Blocked'))
  },
  async 'watches under the policy'() {
    await setupKubeBrowser({ baseUrl, onUnhandledFrame: 'error' })
    return (await Promise.all(WATCHES.map(connect))).every((outcome) => outcome.includes('Blocked'))
  },
  async 'a link that connects, with the guard last'() {
    await setupKubeBrowser({ baseUrl, handlers: [forwardingLink()] })
    await blockRealClusters()
    return isLinkBlocked()
  },
  async 'a subclass of the native class'() {
    globalThis.WebSocket = class extends NativeWebSocket {}
    await blockRealClusters()
    return (await connect()).includes('Blocked')
  },
  async "the page's own proxy"() {
    globalThis.WebSocket = new Proxy(NativeWebSocket, {})
    await blockRealClusters()
    return connect()
  },
  async 'an earlier worker'() {
    await startWorker()
    await blockRealClusters()
    await setupKubeBrowser({ baseUrl, onUnhandledFrame: 'error' })
    return connect()
  },
  async 'a link that connects, in an earlier worker'() {
    await startWorker(forwardingLink(), ...kubeHandlers(createKubeServer(), { baseUrl }))
    await blockRealClusters()
    return isLinkBlocked()
  },
  async 'the policy of a second set-up'() {
    const first = await setupKubeBrowser({ baseUrl: '/first' })
    await setupKubeBrowser({ baseUrl, onUnhandledFrame: 'error' })
    await first.close()
    return connect()
  },
  async 'the remedy that the error names'() {
    const undo = await blockRealClusters()
    await startWorker(forwardingLink(), ...kubeHandlers(createKubeServer(), { baseUrl }))
    undo()
    return connect()
  },
  async 'a fake class before the guard'() {
    Object.assign(globalThis, { WebSocket: FakeWebSocket })
    await blockRealClusters()
    return (await connect()) === 'closed'
  },
  async 'a fake class after the guard'() {
    await blockRealClusters()
    Object.assign(globalThis, { WebSocket: FakeWebSocket })
    await (await setupKubeBrowser({ baseUrl })).close()
    return Object.is(WebSocket, FakeWebSocket)
  },
  async 'a guard that is undone before the worker stops'() {
    const undo = await blockRealClusters()
    const worker = await startWorker()
    undo()
    await worker.stop()
    await connect('/hmr')
    return WebSocket === NativeWebSocket
  },
}

void runChecks({
  result: scenarios[new URLSearchParams(location.search).get('scenario')!]!,
  warnings: async () => warnings.filter((warning) => warning.includes('FreshRead')),
})
