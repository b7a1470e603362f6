// Runs in a page. The page's own server plays the real cluster, and serves the application's files.
import { KubeClient } from '@freshread/client'
import axios from 'axios'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { blockRealClusters, setupKubeBrowser, type SetupKubeBrowserOptions } from '../../src/hosts/browser.ts'

const NAMESPACE = '/api/v1/namespaces/default'
const via = new URLSearchParams(location.search).get('via') as 'page' | 'worker'

const load = (url: string): Promise<string> => import(url).then((module: { default: string }) => module.default, String)

const outcome = (url: string, method = 'GET'): Promise<string> =>
  fetch(url, { method }).then(
    () => 'sent',
    () => 'failed',
  )

/** The page's server accepts no upgrade, so every socket closes. */
const connect = (path: string): Promise<unknown> =>
  new Promise((resolve) => new WebSocket(`ws://${location.host}${path}`).addEventListener('close', resolve))

async function under<T>(options: SetupKubeBrowserOptions, use: () => Promise<T>): Promise<T> {
  const server = await setupKubeBrowser({ via, baseUrl: '/mock', ...options })
  return use().finally(() => server.close())
}

void runChecks({
  error: () =>
    under({ onUnhandledFrame: 'error' }, async () => {
      await connect(`${NAMESPACE}/pods/rejected/exec`)
      await connect('/hmr')
      return {
        lazyImport: await load('/lazy.js'),
        importLikeGroup: await load('/apis/client.js'),
        importLikeResource: await load('/src/apis/apps/v1/deployment.js'),
        wasm: await outcome('./parser.wasm'),
        readCustomObject: await outcome('/apis/example.com/v1/backups/a.json'),
        file: await outcome('./en.json'),
        deleteFile: await outcome('./en.json', 'DELETE'),
        otherRequest: await outcome('/orders'),
        readObject: await outcome(`${NAMESPACE}/configmaps/a.json`),
        deleteObject: await outcome(`${NAMESPACE}/configmaps/a.json`, 'DELETE'),
      }
    }),
  async xhr() {
    const undo = await blockRealClusters()
    const kube = new KubeClient({ baseURL: location.origin, axios: axios.create() })
    const pods = kube.resource('v1', 'pods', { namespace: 'default' })
    const error = await pods.get('a', { timeoutMs: 20_000 }).catch(String)
    undo()
    return { error, sent: kube.session.stats().sent }
  },
  async bypass() {
    await blockRealClusters()
    const onUnhandledRequest = ({ url }: Request) => (url.includes('bypassed') ? 'bypass' : undefined)
    await under({ onUnhandledRequest }, async () => {
      await connect(`${NAMESPACE}/pods/bypassed/exec`)
      await connect(`${NAMESPACE}/pods/guarded/exec`)
    })
  },
})
