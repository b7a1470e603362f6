import { expect, test } from '@freshread/mock-server/playwright'

const PATH = '/api/v1/namespaces/default/configmaps/left-behind'

test.describe.serial('the server of a worker', () => {
  let firstUrl
  let failedTest

  test('is left dirty by a test that fails', async ({ kube }, testInfo) => {
    firstUrl = kube.url
    failedTest = testInfo
    await kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'left-behind' } })
    kube.control.lag(500)
    kube.control.fail({ status: 403 })
    expect((await fetch(kube.url + PATH)).status).toBe(403)
    test.fail()
    expect(kube).not.toHaveReceivedRequest({ status: 403 })
  })

  test('is reset for the next test, even one that does not name the fixture', async ({ kubeServer }) => {
    expect(kubeServer.url).toBe(firstUrl)
    expect(kubeServer.server.journal.entries()).toEqual([])
    expect(await kubeServer.server.control.state()).toMatchObject({ lagMs: 0 })
    expect((await fetch(firstUrl + PATH)).status).toBe(404)
  })

  test('attaches its requests to the failed test', () => {
    expect(String(failedTest.attachments[0].body)).toContain('left-behind')
  })
})

test('the matchers work with poll()', async ({ kube }) => {
  const response = fetch(kube.url + PATH)
  await expect.poll(() => kube).toHaveReceivedRequest({ verb: 'get', status: 404 })
  await response
  expect(kube).toHaveNoStaleReads()
})

test('a page reconnects on the online event, without waiting for its backoff', async ({ page, context, kube }) => {
  await page.addInitScript((url) => sessionStorage.setItem('cluster', url), kube.url)
  await page.goto('/')
  await expect(page.getByRole('status')).toHaveText('Connection: live')
  await context.setOffline(true)
  await expect(page.getByRole('status')).toHaveText('Connection: reconnecting')
  // Disable the page's timers, so that only the online event can trigger the reconnection.
  await page.evaluate(() => {
    for (let timer = setTimeout(() => {}); timer > 0; timer--) clearTimeout(timer)
    window.setTimeout = () => 0
  })
  await context.setOffline(false)
  await expect(page.getByRole('status')).toHaveText('Connection: live')
})
