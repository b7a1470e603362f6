import { KubeClient } from '@freshread/client'
import { expect, test } from '@freshread/mock-server/playwright'
import type { Page } from '@playwright/test'
import { deploymentOf } from '../src/manifest.ts'

test.beforeEach(async ({ page, kube }) => {
  await kube.load([deploymentOf('api'), deploymentOf('web')])
  await page.addInitScript((url) => sessionStorage.setItem('cluster', url), kube.url)
  await page.goto('/')
  await expect(page.getByRole('rowheader')).toHaveText(['api', 'web'])
})

const deploymentsAt = (baseURL: string) =>
  new KubeClient({ baseURL }).resource('apps/v1', 'deployments', { namespace: 'default' })
const firstButton = (page: Page, name: string) => page.getByRole('button', { name }).first()

test('a double click deletes only the row that the user has confirmed', async ({ page, kube }) => {
  const questions: string[] = []
  page.on('dialog', (dialog) => void (questions.push(dialog.message()) === 1 ? dialog.accept() : dialog.dismiss()))
  await firstButton(page, 'Delete').click()
  // The second click comes after the next row has moved under the pointer.
  await expect(page.getByRole('rowheader')).toHaveText(['web'])
  await firstButton(page, 'Delete').click()

  await expect(page.getByLabel('Name')).toBeEnabled()
  expect(await kube.dump('deployments')).toHaveLength(1)
  expect(questions).toEqual(['Delete api?', 'Delete web?'])
})

test("an outdated row does not scale a colleague's replicas down", async ({ page, kube }) => {
  const colleague = deploymentsAt(kube.url)
  kube.control.freeze()
  await colleague.patch('api', { spec: { replicas: 10 } })
  await Promise.all([page.waitForResponse(/deployments\/api/), firstButton(page, 'Scale up').click()])
  kube.control.thaw()

  expect((await colleague.get('api')).spec.replicas).toBe(10)
  await expect(page.getByRole('alert')).toContainText('Someone may have changed api')
})

for (const button of ['Delete', 'Scale up']) {
  test(`${button} on an outdated row leaves a recreated object alone`, async ({ page, kube }) => {
    const colleague = deploymentsAt(kube.url)
    kube.control.freeze()
    await colleague.delete('api')
    const recreated = await colleague.create(deploymentOf('api'))
    page.on('dialog', (dialog) => void dialog.accept())
    await Promise.all([page.waitForResponse(/deployments\/api/), firstButton(page, button).click()])
    kube.control.thaw()

    expect(await colleague.get('api')).toEqual(recreated)
    await expect(page.getByRole('alert')).toBeVisible()
  })
}
