import { KubeClient } from '@freshread/client'
import { expect } from '@freshread/mock-server/playwright'
import type { Page } from '@playwright/test'
import { deploymentsOf } from '../lib/deployments'
import { test } from './replicas'

const users = ['alice', 'bob', 'carol'].map((username) => [`${username}-token`, { username, groups: [] }])
test.use({ kubeOptions: { cluster: true, authorize: 'rbac', tokens: Object.fromEntries(users) } })

async function signIn(page: Page, url: string, user: string) {
  await page.goto(url)
  await page.getByLabel('Kubernetes token').fill(`${user}-token`)
  await page.keyboard.press('Enter')
  await expect(page.getByText(`Signed in as ${user}`)).toBeVisible()
}

async function deploy(page: Page, name: string) {
  await page.getByLabel('Name').fill(name)
  await page.getByRole('button', { name: 'Deploy' }).click()
}

const alertOf = (page: Page) => page.locator('main').getByRole('alert')

test('shows each write on both replicas while their watches lag', async ({ page, kube, replicas: [one, other] }) => {
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error)) // such as a hydration mismatch
  await signIn(page, one, 'alice')
  await page.goto(other)
  await expect(page.getByRole('status')).toHaveText('live')
  kube.control.lag(300)

  for (const name of ['api', 'checkout', 'web']) {
    await deploy(page, name)
    await expect(page.getByLabel('Name')).toBeEmpty()
    // No waiting: the row is there as soon as the form has finished, and in the HTML of the other replica.
    expect(await page.getByRole('rowheader').allTextContents()).toContain(name)
    expect(await (await page.request.get(one)).text()).toContain(`<th scope="row">${name}</th>`)
  }

  await page.reload()
  await expect(page.getByText('1/1 ready')).toHaveCount(3)
  await expect(page.getByRole('status')).toHaveText('live')
  await page.screenshot({ path: 'test-results/console.png' })
  expect(errors).toEqual([])
})

test('gives each user the rights of their Role, and keeps the rows live', async ({ browser, replicas }) => {
  const [alice, bob, carol] = await Promise.all([browser.newPage(), browser.newPage(), browser.newPage()])
  for (const page of [alice, bob]) page.on('dialog', (dialog) => void dialog.accept())
  await signIn(alice, replicas[0], 'alice')
  await signIn(bob, replicas[1], 'bob')

  await deploy(alice, 'billing')
  await expect(bob.getByRole('rowheader')).toHaveText(['billing'])

  await bob.getByRole('button', { name: 'Delete billing' }).click()
  await deploy(bob, 'api')
  await expect(alertOf(bob)).toHaveText(['Your role does not allow this.', 'Your role does not allow this.'])

  // The replica has the rows in memory, but Carol has no Role.
  await signIn(carol, replicas[1], 'carol')
  await expect(alertOf(carol)).toHaveText('Your role does not allow this.')
  expect(await carol.content()).not.toContain('billing')

  await alice.getByRole('button', { name: 'Delete billing' }).click()
  await expect(bob.getByRole('rowheader')).toHaveCount(0)
})

async function openWithRows(page: Page, url: string, names: string[]) {
  await signIn(page, url, 'alice')
  for (const name of names) {
    await deploy(page, name)
    await expect(page.getByLabel('Name')).toBeEmpty()
  }
  await expect(page.getByText('1/1 ready')).toHaveCount(names.length)
  await expect(page.getByRole('status')).toHaveText('live')
}

test('a double click deletes only the row that the user has confirmed', async ({ page, kube, replicas: [url] }) => {
  await openWithRows(page, url, ['api', 'web'])
  const questions: string[] = []
  page.on('dialog', (dialog) => void (questions.push(dialog.message()) === 1 ? dialog.accept() : dialog.dismiss()))
  await page.getByText('Delete').first().click()
  // The second click comes after the next row has moved under the pointer.
  await expect(page.getByRole('rowheader')).toHaveText(['web'])
  await page.getByText('Delete').first().click()

  await page.reload()
  expect(await kube.dump('deployments')).toHaveLength(1)
  expect(questions).toEqual(['Delete api?', 'Delete web?'])
})

test('an outdated row does not delete a recreated object', async ({ page, kube, replicas: [url] }) => {
  await openWithRows(page, url, ['api'])
  const colleague = deploymentsOf(new KubeClient({ baseURL: kube.url }).with({ token: kube.adminToken }))
  kube.control.freeze()
  const { spec } = await colleague.get('api')
  await colleague.delete('api')
  await colleague.create({ metadata: { name: 'api' }, spec })

  page.on('dialog', (dialog) => void dialog.accept())
  await page.getByRole('button', { name: 'Delete api' }).click()
  await expect(alertOf(page)).toHaveText('Someone else has replaced this Deployment.')
  expect(await kube.dump('deployments')).toHaveLength(1)
})

test('shows an expired token or an outage beside the old rows', async ({ page, kube, replicas: [url] }) => {
  await openWithRows(page, url, ['api'])
  const accept = kube.control.fail({ status: 401, match: { resource: 'deployments' } })
  kube.control.dropWatches({ resource: 'deployments' })
  await expect(alertOf(page)).toHaveText('The cluster does not accept this token.')

  kube.control.fail({ status: 500, match: { resource: 'deployments' } })
  accept()
  await expect(alertOf(page)).toHaveText('The cluster is unavailable. Please try again.')
})

test('does not report a failure for a write whose response is lost', async ({ page, kube, replicas: [url] }) => {
  await openWithRows(page, url, [])
  kube.control.disruptNext({ effect: 'now', connection: 'broken', match: { verb: 'create', resource: 'deployments' } })
  await deploy(page, 'api')
  await expect(alertOf(page)).toContainText('may have been applied')
  await expect(page.getByRole('rowheader')).toHaveText(['api'])
})

test('ends the watch of a page that leaves', async ({ page, kube, replicas: [url] }) => {
  const watches = async () => (await kube.control.state()).watches
  await signIn(page, url, 'bob')
  await expect(page.getByRole('status')).toHaveText('live')
  const open = await watches()
  await page.close()
  await expect.poll(watches).toBe(open - 1)
})

test('keeps the form after an error, so that a retry deploys the same image', async ({ page, replicas: [url] }) => {
  await signIn(page, url, 'alice')
  await page.getByLabel('Image').fill('httpd:2.4')
  await deploy(page, 'My App')
  await expect(alertOf(page)).toContainText('lowercase letters')
  await expect(page.getByLabel('Image')).toHaveValue('httpd:2.4')
  await expect(page.getByLabel('Name')).toHaveValue('My App')

  await deploy(page, 'my-app')
  await expect(page.getByRole('row', { name: 'my-app' })).toContainText('httpd:2.4')
  await expect(page.getByLabel('Name')).toBeEmpty()
  await expect(page.getByLabel('Image')).toHaveValue('nginx:1.29')
  await expect(alertOf(page)).toHaveCount(0)
})

test('keeps a rejected token, so that the user can correct it', async ({ page, replicas: [url] }) => {
  await page.goto(url)
  await page.getByLabel('Kubernetes token').fill('alice-toke')
  await page.keyboard.press('Enter')
  await expect(alertOf(page)).toHaveText('The cluster does not accept this token.')
  await expect(page.getByLabel('Kubernetes token')).toHaveValue('alice-toke')
})

test('fits a long name and image on a phone and on a desktop', async ({ page, replicas: [url] }) => {
  await signIn(page, url, 'alice')
  await page.getByLabel('Image').fill(`registry.example.com/team/checkout@sha256:${'0123456789abcdef'.repeat(4)}`)
  await deploy(page, 'x'.repeat(63))
  await expect(page.getByText('1/1 ready')).toBeVisible()

  for (const width of [390, 700, 1280]) {
    await page.setViewportSize({ width, height: 900 })
    const overflowing = await page
      .locator('html, .card, th, td')
      .evaluateAll((all) => all.filter((box) => box.scrollWidth > box.clientWidth))
    expect(overflowing, `at ${width} px`).toHaveLength(0)
    const badgeLines = await page.getByText('1/1 ready').evaluate((badge) => badge.getClientRects().length)
    expect(badgeLines, `at ${width} px`).toBe(1)
  }
})
