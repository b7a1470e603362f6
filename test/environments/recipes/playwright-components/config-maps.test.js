import { expect, test } from '@playwright/test'

test('the list shows what was just added, though the cache lags', async ({ mount, page }) => {
  page.on('console', (message) => console.log(message.text()))
  const component = await mount('ConfigMaps')
  await expect(component.getByText('loaded')).toBeVisible()
  await page.evaluate(() => window.kube.control.lag(500))
  await component.getByRole('button', { name: 'Add' }).click()
  await expect(component.getByText('added')).toBeVisible()

  await page.evaluate(() => window.check())
})
