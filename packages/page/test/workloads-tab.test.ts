// The Workloads tab, in Chromium.
import { describe, expect, it } from 'vitest'
import { openDashboard, POLL, setUpBrowser } from './dashboard.ts'
import { crashingDeployment, DEMO_WORKLOADS, demoWorkloads, workload } from './demo-workloads.ts'
import { LONG_NAME, startKind } from './servers.ts'

const hasBrowser = await setUpBrowser()

describe.skipIf(!hasBrowser)('workloads', () => {
  it('opens on the workloads, and says how to create one', async () => {
    const { url } = await startKind()
    const { page, violations } = await openDashboard(url)
    await page.getByText('kubectl --kubeconfig FILE create deployment').waitFor()
    expect(await page.getByRole('tab', { selected: true }).textContent()).toBe('Workloads')
    expect(await violations()).toEqual([])
  })

  it("follows the workloads' health without adding to the journal", async () => {
    const { url, server } = await startKind()
    const { page, row } = await openDashboard(url)
    await page.getByText('no workloads yet').waitFor()
    await server.load([...DEMO_WORKLOADS, workload('Deployment', LONG_NAME)])
    await server.cluster.settled()
    await row('checkout').getByText('3/3').waitFor()
    await row('payments')
      .getByText(/ImagePull/)
      .waitFor()
    expect(await page.getByRole('row').last().textContent()).toContain('kube-system')
    expect(await page.getByText('no workloads yet').count()).toBe(0)
    expect(server.journal.entries()).toEqual([])
  })

  it("shows the log of a failed Job's pod", async () => {
    const { url } = await startKind(demoWorkloads('migrate'))
    const { page, button, row, violations } = await openDashboard(url)
    await row('migrate').click()
    await page.getByRole('log').getByText('no such table').waitFor()
    expect(await violations()).toEqual([])
    await button('Close the object').click()
  })

  it.each(['containers', 'initContainers'] as const)(
    'opens a workload on the log of the crashing one of its %s',
    async (field) => {
      const { url, server } = await startKind()
      const { page, button, row } = await openDashboard(url)
      const deployment = crashingDeployment(field)
      await server.load(deployment)
      await row(deployment.metadata.name).getByText('failing').click()
      await page.getByRole('log').getByText('no database').waitFor()
      await expect.poll(() => page.getByRole('article').textContent(), POLL).toContain('last exited with code 7')
      await button('Close the object').click()
    },
  )

  it("offers the log of each of a healthy workload's pods", async () => {
    const { url } = await startKind(demoWorkloads('postgres'))
    const { page, button, row } = await openDashboard(url)
    await row('postgres').click()
    expect(await button('YAML').getAttribute('aria-pressed')).toBe('true')
    await button('Logs').click()
    const requested = page.waitForRequest(/postgres-1\/log/)
    await page.getByRole('combobox', { name: 'Pod' }).selectOption('postgres-1')
    await requested
    await button('Close the object').click()
  })

  it('deletes an object as the admin', async () => {
    const { url, server } = await startKind(demoWorkloads('seed'))
    const { button, row } = await openDashboard(url)
    await row('seed').click()
    await button('Delete').click()
    await expect.poll(() => server.journal.entries(), POLL).toMatchObject([{ verb: 'delete', status: 200 }])
  })
})
