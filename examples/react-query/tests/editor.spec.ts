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

async function replaceAndSave(page: Page, before: string | RegExp, after: string) {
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

test('keeps a finalizer that a pasted manifest omits', async ({ page, kube }) => {
  const colleague = deploymentsAt(kube.url)
  await colleague.patch('web', { metadata: { finalizers: ['example.com/backup'] } }, 'merge')
  await page.reload()
  await page.getByRole('button', { name: 'Edit' }).click()

  await page.getByLabel('YAML').fill(JSON.stringify(deploymentOf('web')))
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByLabel('YAML')).toBeHidden()
  expect((await colleague.get('web')).metadata?.finalizers).toEqual(['example.com/backup'])
})

test('shows a conflict, and continues from the merged object', async ({ page, kube }) => {
  const colleague = deploymentsAt(kube.url)
  await colleague.patch('web', { spec: { replicas: 2, minReadySeconds: 1 } })

  await replaceAndSave(page, 'replicas: 1', 'replicas: 3')
  await expect(page.getByRole('alert')).toContainText('spec.replicas: 2')
  await expect(page.getByLabel('YAML')).toHaveValue(/minReadySeconds: 1/)
  expect((await colleague.get('web')).spec?.replicas).toBe(2)

  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByLabel('YAML')).toBeHidden()
  expect((await colleague.get('web')).spec).toMatchObject({ replicas: 3, minReadySeconds: 1 })
})

test("shows a colleague's whole list before it is overwritten", async ({ page, kube }) => {
  const command = ['sh', '-c', 'echo fixed; sleep 86400']
  const template = { spec: { containers: [{ name: 'main', command }] } }
  await deploymentsAt(kube.url).patch('web', { spec: { template } }, 'strategic')

  await replaceAndSave(page, '- sh', '- ash')
  await expect(page.getByRole('alert')).toContainText(`containers.main.command: ${JSON.stringify(command)}`)
})

for (const [mistake, replacement, message] of [
  ['a misspelled key', 'image: busybox\n$1commands: [ls]', 'unknown field "spec.template.spec.containers[0].commands"'],
  ['a repeated key', 'image: busybox\n$1command: [ls]', 'repeats the key "command"'],
] as const) {
  test(`saves nothing if the text has ${mistake}`, async ({ page, kube }) => {
    await replaceAndSave(page, /(?<=( +))image: busybox/, replacement)
    await expect(page.getByRole('alert')).toContainText(message)
    expect((await deploymentsAt(kube.url).get('web')).metadata?.generation).toBe(1)
  })
}

test('keeps the text and the error of a slow save, although the user tries to open another editor', async ({
  page,
  kube,
}) => {
  await kube.load(deploymentOf('api'))
  let refuse = () => {}
  const refused = new Promise<void>((resolve) => (refuse = resolve))
  kube.control.failNext(() => refused.then(() => new Response('not allowed', { status: 403 })), { method: 'PUT' })
  await replaceAndSave(page, 'image: busybox', 'image: busybox:1.37')

  await page.getByRole('row', { name: 'api' }).getByRole('button', { name: 'Edit' }).click({ force: true })
  refuse()
  await expect(page.getByRole('alert')).toBeVisible()
  await expect(page.getByLabel('YAML')).toHaveValue(/busybox:1.37/)
})
