import { expect, test } from '@freshread/mock-server/playwright'
import { deploymentOf } from '../src/manifest.ts'

test.use({ kubeOptions: { cluster: { delays: 'realistic' } } })

test.beforeEach(async ({ page, kube }) => {
  await page.addInitScript((url) => sessionStorage.setItem('cluster', url), kube.url)
  await page.goto('/')
  await expect(page.getByRole('status')).toHaveText('Connection: live')
})

test('shows its own writes although the cache lags', async ({ page, kube }) => {
  kube.control.lag(300)
  await page.getByLabel('Name').fill('web')
  await page.getByLabel('Name').press('Enter')
  await expect(page.getByLabel('Name')).toBeEmpty()
  // No waiting: the row is there as soon as the mutation has ended.
  expect(await page.getByRole('rowheader').allTextContents()).toEqual(['web'])
  await expect(page.locator('tbody tr')).toContainText('1/1 ready')
  page.once('dialog', (dialog) => void dialog.accept())
  await page.getByRole('button', { name: 'Delete' }).click()
  await expect(page.locator('tbody tr')).toHaveCount(0)
  expect(kube).toHaveReceivedRequest({ verb: 'list', resource: 'deployments' }, { times: 1 })
})

test('explains an invalid name in one line', async ({ page }) => {
  await page.getByLabel('Name').fill('My App')
  await page.getByRole('button', { name: 'Create' }).click()
  await expect(page.getByRole('alert')).toHaveText('Use up to 63 lowercase letters, digits and inner hyphens.')
  await expect(page.getByLabel('Name')).toHaveValue('My App')
  await expect(page.locator('thead th')).toHaveText(['Deployment', 'Pods', 'Actions'])
})

test('stays usable with eight open logs', async ({ page, kube }) => {
  await kube.load(deploymentOf('web', 8))
  await expect(page.getByRole('log')).toHaveText(Array(8).fill('started'))
  await page.getByRole('button', { name: 'Scale up' }).click()
  await expect(page.locator('tbody tr')).toContainText('9/9 ready')
})

test('resumes after a server restart, and repeats no log line', async ({ page, kube }) => {
  await kube.load(deploymentOf('web'))
  await expect(page.getByRole('log')).toHaveText('started')
  await kube.control.restart()
  await kube.load(deploymentOf('api'))
  await expect(page.locator('tbody tr')).toContainText(['1/1 ready', '1/1 ready'])
  await expect(page.getByText('log live')).toHaveCount(2)
  await expect(page.getByRole('log')).toHaveText(['started', 'started'])
})

test('reports an offline period, and catches up afterwards', async ({ page, context, kube }) => {
  await context.setOffline(true)
  await expect(page.getByRole('status')).toHaveText('Connection: reconnecting')
  await kube.load(deploymentOf('web'))
  await context.setOffline(false)
  await expect(page.getByRole('status')).toHaveText('Connection: live')
  await expect(page.locator('tbody tr')).toContainText('1/1 ready')
})

test('shows a missing permission until it is granted', async ({ page, kube }) => {
  const allow = kube.control.fail({ status: 403, message: 'pods is forbidden', match: { resource: 'pods' } })
  await page.reload()
  await expect(page.getByRole('alert')).toContainText('pods is forbidden')
  allow()
  await expect(page.getByRole('heading')).toHaveText('Pods (0)')
})

test('shows an expired login beside the old rows', async ({ page, kube }) => {
  await kube.load(deploymentOf('web'))
  await expect(page.getByRole('log')).toHaveText('started')
  const allow = kube.control.fail({ status: 401, message: 'the token has expired' })
  kube.control.dropWatches()
  await expect(page.getByRole('alert')).toContainText(['the token has expired', 'the token has expired'])
  allow()
  await expect(page.getByRole('alert')).toHaveCount(0)
})

test('fits a long name on a phone and on a desktop', async ({ page, kube }) => {
  await kube.load(deploymentOf('x'.repeat(63)))
  await expect(page.getByRole('log')).toHaveText('started')
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 900 })
    const overflowing = await page
      .locator('html, article, th, td')
      .evaluateAll((all) => all.filter((box) => box.scrollWidth > box.clientWidth))
    expect(overflowing, `at ${width} px`).toHaveLength(0)
  }
})
