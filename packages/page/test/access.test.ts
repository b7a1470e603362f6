// Access to the dashboard, in Chromium.
import { describe, expect, it } from 'vitest'
import { newPage, setUpBrowser, startServer } from './dashboard.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('the page of a server with a path prefix and no anonymous access', () => {
  it('prompts until it has an admin token, and keeps its requests under the prefix', async () => {
    const tokens = { janes: { username: 'jane', groups: [] } }
    const { url, server } = await startServer({
      pathPrefix: '/my/k8s',
      tokens,
      anonymousAuth: false,
      authorize: 'rbac',
    })
    const page = await newPage()
    const entered = ['wrong', 'abc…', 'janes', ` ${server.adminToken} `]
    page.on('dialog', (dialog) => void dialog.accept(entered.shift()))
    const requested: string[] = []
    page.on('request', (request) => requested.push(request.url()))
    page.on('websocket', (socket) => requested.push(socket.url().replace(/^ws/, 'http')))

    await page.goto(`${url}/_freshread#lab/controller/fetch`)
    await page.getByText('caches fresh').waitFor()
    expect(entered).toEqual([])
    await page.getByRole('textbox', { name: 'Schedule' }).fill('')
    await page.getByRole('button', { name: 'Run', exact: true }).click()
    await page.getByRole('region', { name: 'With a session' }).getByText('pod exists').waitFor()
    expect(requested.filter((one) => !one.startsWith(`${url}/`))).toEqual([])
  })
})
