// The dashboard of a server with TLS, RBAC, a path prefix or etcd, in Chromium.
import { EtcdKV } from '@freshread/core/etcd'
import type { ServeOptions } from '@freshread/mock-server/http'
import { describe, expect, it, onTestFinished } from 'vitest'
import { externalTool } from '../../../test/support/external-tool.ts'
import { runEtcd } from '../../../test/support/real-server/run-etcd.ts'
import { newPage, POLL, setUpBrowser, startServer, TIMEOUT_MS } from './dashboard.ts'
import { fetchAsAdmin } from './servers.ts'

const hasBrowser = await setUpBrowser()
const etcdBinary = externalTool('etcd')

const SETTINGS = '/api/v1/namespaces/default/configmaps/settings'
const RBAC: ServeOptions = { tokens: {}, authorize: 'rbac' }
const EVERYTHING: ServeOptions = { ...RBAC, anonymousAuth: false, tls: true, pathPrefix: '/my/k8s' }

async function startEtcd(): Promise<EtcdKV> {
  const etcd = await runEtcd(etcdBinary!)
  onTestFinished(() => etcd.stop(), TIMEOUT_MS)
  const storage = await EtcdKV.connect({ endpoints: etcd.endpoint })
  onTestFinished(() => storage.close())
  return storage
}

/** Follows the server, saves an edit beside a second writer, and uses a control, the sample requests and the lab. */
async function useDashboard(options: ServeOptions): Promise<void> {
  const { url, server } = await startServer(options)
  const page = await newPage()
  const button = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  const openTab = (name: string): Promise<void> => page.getByRole('tab', { name }).click()
  let prompts = 0
  page.on('dialog', (dialog) => {
    prompts++
    void dialog.accept(server.adminToken)
  })
  const requested: string[] = []
  page.on('request', (request) => requested.push(request.url()))
  await page.goto(`${url}/_freshread/#objects`)
  await page.getByLabel('Resource').selectOption('configmaps')
  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } })
  await page.getByRole('grid').getByText('settings').click()

  const text = page.getByRole('textbox', { name: 'settings as YAML' })
  await text.getByText('apiVersion').waitFor()
  await text.press('Control+Home')
  await page.keyboard.insertText('data: {level: debug}\n')
  await fetchAsAdmin(server, SETTINGS, { method: 'PATCH', body: '{"metadata":{"labels":{"by":"other"}}}' })
  await button('Apply')
  await page.getByText(/^Stored as version/).waitFor()
  const stored: unknown = await (await fetchAsAdmin(server, SETTINGS)).json()
  expect(stored).toMatchObject({ data: { level: 'debug' }, metadata: { labels: { by: 'other' } } })

  await openTab('Caches')
  await button('Freeze configmaps')
  await page.getByText('configmaps frozen').waitFor()
  await button('Thaw configmaps')
  await button('Sample requests')
  await expect.poll(() => server.journal.entries({ name: 'freshread-sample', status: 200 }), POLL).not.toEqual([])

  await openTab('Lab')
  await page.getByRole('textbox', { name: 'Timed controls' }).fill('')
  await button('Run')
  await page.getByRole('region', { name: 'With a session' }).getByText('found ["settings"]').waitFor()

  expect(prompts).toBe(options.anonymousAuth === false ? 1 : 0)
  expect(requested.filter((one) => !one.startsWith(`${url}/`))).toEqual([])
  // The stream would appear here if its WebSocket had been refused.
  expect(requested.filter((one) => one.endsWith('/happenings'))).toEqual([])
}

describe.skipIf(!hasBrowser)('the dashboard', () => {
  it.each<[string, ServeOptions]>([
    ['TLS', { tls: true }],
    ['RBAC and an anonymous browser', RBAC],
    ['a path prefix', { pathPrefix: '/my/k8s' }],
    ['TLS, RBAC, a path prefix and a required token', EVERYTHING],
  ])('works with %s', (_, options) => useDashboard(options))

  it.skipIf(etcdBinary === undefined)('works with etcd (skipped without one: set FRESHREAD_ETCD)', async () => {
    await useDashboard({ storage: await startEtcd() })
  })
})
