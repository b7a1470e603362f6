// The dashboard of a server with TLS, RBAC, a path prefix or etcd, in Chromium.
import { mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { EtcdKV } from '@freshread/core/etcd'
import type { ServeOptions } from '@freshread/mock-server/http'
import { describe, expect, it, onTestFinished } from 'vitest'
import { externalTool } from '../../../test/support/external-tool.ts'
import { runEtcd } from '../../../test/support/real-server/run-etcd.ts'
import { newPage, openDashboard, POLL, setUpBrowser, startServer, TIMEOUT_MS } from './dashboard.ts'
import { spawnServer } from './server-process.ts'
import { fetchAsAdmin } from './servers.ts'

const hasBrowser = await setUpBrowser()
const etcdBinary = externalTool('etcd')

const SETTINGS = '/api/v1/namespaces/default/configmaps/settings'
const RBAC: ServeOptions = { tokens: {}, authorize: 'rbac' }
const EVERYTHING: ServeOptions = { ...RBAC, anonymousAuth: false, tls: true, pathPrefix: '/my/k8s' }

/** Starts etcd, and returns a function that connects to it. */
async function startEtcd(): Promise<() => Promise<EtcdKV>> {
  const etcd = await runEtcd(etcdBinary!)
  onTestFinished(() => etcd.stop(), TIMEOUT_MS)
  return async () => {
    const storage = await EtcdKV.connect({ endpoints: etcd.endpoint })
    onTestFinished(() => storage.close())
    return storage
  }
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

/** Replaces the server with another on the same port while the page has an edit, and saves that with `action`. */
async function editAcrossRestart(options: () => Promise<ServeOptions>, action: string): Promise<void> {
  const first = await startServer(await options())
  await first.server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } })
  await fetchAsAdmin(first.server, `${SETTINGS}-before`)
  const { page, button, row, openTab } = await openDashboard(first.url, { hash: 'objects' })
  await page.getByLabel('Resource').selectOption('configmaps')
  await row('settings').click()
  const text = page.getByRole('textbox', { name: 'settings as YAML' })
  await text.getByText('apiVersion').waitFor()
  await text.press('Control+Home')
  await page.keyboard.insertText('data: {level: debug}\n')

  await first.close()
  await page.getByText('no connection to the server').waitFor()
  const { server } = await startServer({ ...(await options()), port: Number(new URL(first.url).port) })
  await page.getByText('caches fresh').waitFor()
  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'later' } })
  await row('later').waitFor()
  await button(action).click()
  await page.getByText(/^Stored as version|^Created ConfigMap/).waitFor()
  expect(await (await fetchAsAdmin(server, SETTINGS)).json()).toMatchObject({ data: { level: 'debug' } })

  await openTab('Journal')
  await row(action === 'Create' ? 'create' : 'update').waitFor()
  expect(await page.getByText('settings-before').count()).toBe(0)
}

describe.skipIf(!hasBrowser)('the dashboard', () => {
  it.each<[string, ServeOptions]>([
    ['TLS', { tls: true }],
    ['RBAC and an anonymous browser', RBAC],
    ['a path prefix', { pathPrefix: '/my/k8s' }],
    ['TLS, RBAC, a path prefix and a required token', EVERYTHING],
  ])('works with %s', (_, options) => useDashboard(options))

  it.skipIf(etcdBinary === undefined)('works with etcd (skipped without one: set FRESHREAD_ETCD)', async () => {
    const connect = await startEtcd()
    await useDashboard({ storage: await connect() })
  })
})

describe.skipIf(!hasBrowser || etcdBinary === undefined)('the dashboard of freshread serve', () => {
  it('signs in and stores an object with --tls, --token-auth-file, --path-prefix and --etcd', async () => {
    const etcd = await runEtcd(etcdBinary!)
    onTestFinished(() => etcd.stop(), TIMEOUT_MS)
    await using folder = await mkdtempDisposable(join(tmpdir(), 'freshread-tokens-'))
    const tokens = join(folder.path, 'tokens.csv')
    await writeFile(tokens, 'janes,jane,1,"system:masters"\n')
    const flags = ['--tls', '--token-auth-file', tokens, '--path-prefix', '/my/k8s', '--etcd', etcd.endpoint]
    const { url } = await spawnServer(...flags)
    expect(url).toMatch(/^https:.*\/my\/k8s$/)

    const page = await newPage()
    const questions: string[] = []
    page.on('dialog', (dialog) => {
      questions.push(dialog.message())
      void dialog.accept('janes')
    })
    await page.goto(`${url}/_freshread/#objects`)
    await page.getByLabel('Resource').selectOption('configmaps')
    for (const name of ['New', 'Create']) await page.getByRole('button', { name, exact: true }).click()
    await page.getByRole('grid').getByText('example').waitFor()
    expect(questions).toEqual([expect.stringContaining('Enter an admin token')])

    const storage = await EtcdKV.connect({ endpoints: etcd.endpoint })
    onTestFinished(() => storage.close())
    const { server } = await startServer({ storage })
    expect((await server.fetch('/api/v1/namespaces/default/configmaps/example')).status).toBe(200)
  })
})

describe.skipIf(!hasBrowser)('an unsaved edit', () => {
  it('can be created after a restart with TLS has removed its object', () =>
    editAcrossRestart(async () => ({ tls: true }), 'Create'))

  it.skipIf(etcdBinary === undefined)('can be applied after a restart with TLS and etcd', async () => {
    const connect = await startEtcd()
    await editAcrossRestart(async () => ({ tls: true, storage: await connect() }), 'Apply')
  })
})
