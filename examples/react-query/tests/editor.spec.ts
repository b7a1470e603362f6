import { KubeClient } from '@freshread/client'
import { expect, test } from '@freshread/mock-server/playwright'
import type { Page } from '@playwright/test'
import { deploymentOf } from '../src/manifest.ts'

test.use({ kubeOptions: { cluster: { delays: 'realistic' } } })

test.beforeEach(async ({ page, kube }) => {
  await kube.load(deploymentOf('web'))
  await page.addInitScript((url) => sessionStorage.setItem('cluster', url), kube.url)
  await page.goto('/')
  await page.getByRole('button', { name: 'Edit' }).click()
})

const deploymentsAt = (baseURL: string) =>
  new KubeClient({ baseURL }).resource('apps/v1', 'deployments', { namespace: 'default' })

async function replaceAndSave(page: Page, before: string, after: string) {
  const editor = page.getByLabel('YAML')
  await editor.fill((await editor.inputValue()).replace(before, after))
  await page.getByRole('button', { name: 'Save' }).click()
}

test('saves an edit while a colleague and a controller write', async ({ page, kube }) => {
  const colleague = deploymentsAt(kube.url)
  await colleague.patch('web', { spec: { replicas: 2 } })
  // The Deployment controller has written the status.
  await expect(page.locator('tbody tr')).toContainText('2/2 ready')

  await replaceAndSave(page, 'image: busybox', 'image: busybox:1.37')
  await expect(page.getByLabel('YAML')).toBeHidden()
  expect((await colleague.get('web')).spec).toMatchObject({
    replicas: 2,
    template: { spec: { containers: [{ image: 'busybox:1.37' }] } },
  })
})

test('shows a conflict, and continues from the merged object', async ({ page, kube }) => {
  const colleague = deploymentsAt(kube.url)
  await colleague.patch('web', { spec: { replicas: 2, minReadySeconds: 1 } })

  await replaceAndSave(page, 'replicas: 1', 'replicas: 3')
  await expect(page.getByRole('alert')).toContainText('Someone else has changed spec.replicas.')
  await expect(page.getByLabel('YAML')).toHaveValue(/minReadySeconds: 1/)
  expect((await colleague.get('web')).spec?.replicas).toBe(2)

  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByLabel('YAML')).toBeHidden()
  expect((await colleague.get('web')).spec).toMatchObject({ replicas: 3, minReadySeconds: 1 })
})
