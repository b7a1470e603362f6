// The Workloads tab, in Chromium.
import type { ContainerContext } from '@freshread/mock-server'
import { describe, expect, it } from 'vitest'
import { pod } from '../../../test/support/objects.ts'
import { openDashboard, POLL, setUpBrowser } from './dashboard.ts'
import { crashingDeployment, DEMO_WORKLOADS, demoWorkloads, workload } from './demo-workloads.ts'
import { answerQuestions, type Editing, openWorkloads } from './editing.ts'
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

  it('points to the first steps until there is a read', async () => {
    const { page, button, openTab, row } = await openWorkloads(demoWorkloads('checkout'))
    const link = page.getByRole('link', { name: 'Get started' })
    await link.click()
    await page.getByRole('heading', { name: 'Get started' }).waitFor()
    await button('Send sample requests').click()
    await openTab('Workloads')
    await row('checkout').waitFor()
    expect(await link.count()).toBe(0)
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

  /** Has rolled three healthy replicas to an image that cannot be pulled, in the second of two containers. */
  async function openBrokenRollout(): Promise<Editing> {
    const shop = (image: string): object => {
      const proxy = { name: 'proxy', image: 'busybox', command: ['sh', '-c', 'echo all is well; sleep 3600'] }
      const spec = { containers: [proxy, { name: 'main', image }] }
      return workload('Deployment', 'shop', { replicas: 3, template: { metadata: { labels: { app: 'shop' } }, spec } })
    }
    const editing = await openWorkloads([shop('payments:1.0')])
    await editing.server.load(shop('payments:2.0'))
    await editing.row('shop').getByText('ImagePull').waitFor()
    return editing
  }

  it('shows the log of the pod and container that the row names', async () => {
    const { page, button, row, openObject } = await openBrokenRollout()
    const [, name] = /(shop-\S+): container main/.exec((await row('shop').textContent())!)!
    await openObject('shop')
    await button('Logs').click()
    await page.getByText(/has not started.*container main is waiting/).waitFor()
    expect(await page.getByRole('combobox', { name: 'Pod' }).inputValue()).toBe(name)
    expect(await page.getByRole('combobox', { name: 'Container' }).inputValue()).toBe('main')
  })

  it('moves an open log to the pod that starts to fail', async () => {
    const shop = (image: string) => workload('Deployment', 'shop', {}, { image })
    const { page, server, button, row, openObject } = await openWorkloads([shop('payments:1.0')])
    await openObject('shop')
    await button('Logs').click()
    await page.getByRole('combobox', { name: 'Pod' }).waitFor()
    await server.load(shop('payments:2.0'))
    await row('shop').getByText('ImagePull').waitFor()
    const [, name] = /(shop-\S+): container/.exec((await row('shop').textContent())!)!
    await expect.poll(() => page.getByRole('combobox', { name: 'Pod' }).inputValue(), POLL).toBe(name)
  })

  it.each(['Workloads', 'Objects'])("adds the warnings of a Deployment's pods to its Events in %s", async (tab) => {
    const { page, server, button, openObject, openTab, select } = await openBrokenRollout()
    await server.load(workload('Deployment', 'other', {}, { image: 'payments:2.0' }))
    await server.cluster.settled()
    await openTab(tab)
    if (tab === 'Objects') await select('deployments.apps')
    await openObject('shop')
    await button('Events').click()
    const events = page.getByRole('list', { name: 'Events' }).getByRole('listitem')
    await events
      .filter({ hasText: /Warning.*Pod shop-.*Failed to pull image/ })
      .first()
      .waitFor()
    expect(await events.filter({ hasText: 'ScalingReplicaSet' }).count()).toBeGreaterThan(0)
    expect(await events.filter({ hasText: /Pod other-|Normal.*Pod shop-/ }).count()).toBe(0)
  })

  it('keeps a container without a probe marked between its crashes', async () => {
    const { page, server, row } = await openWorkloads([workload('Deployment', 'calm')])
    let crash = (): void => {}
    const run = ({ untilStopped }: ContainerContext): Promise<number | void> =>
      Promise.race([untilStopped(), new Promise<number>((resolve) => (crash = () => resolve(1)))])
    await server.cluster.registerImage('flaky:1.8', run)
    await server.load(workload('Deployment', 'flaky'))
    await row('flaky').getByText('healthy').waitFor()
    for (const restarts of [1, 2]) {
      crash()
      await expect
        .poll(() => row('flaky').textContent(), POLL)
        .toMatch(new RegExp(`1/1unstable.*container app is running \\(restarts: ${restarts}, last exited with code 1`))
    }
    expect(await page.locator('.count').textContent()).toContain('1 unstable')
    expect(await page.getByRole('row').nth(1).textContent()).toContain('flaky')
  })

  it('counts the pods of a Job without completions against its parallelism', async () => {
    const { row } = await openWorkloads([
      workload('Job', 'queue', { parallelism: 3 }, { image: 'busybox', command: ['true'] }),
    ])
    await row('queue').getByText('complete').waitFor()
    expect(await row('queue').locator('.ready').textContent()).toBe('3/3')
  })

  it('says why an unschedulable pod has no log', async () => {
    const { page, button, openObject } = await openWorkloads([pod('picky', { nodeSelector: { disk: 'ssd' } })])
    await openObject('picky')
    await button('Logs').click()
    await page.getByText(/has not started.*Unschedulable: 0\/2 nodes/).waitFor()
    expect(await page.getByText('wrote nothing').count()).toBe(0)
  })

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
    const { page, button, row } = await openDashboard(url)
    await row('seed').click()
    answerQuestions(page, true)
    await button('Delete').click()
    await expect.poll(() => server.journal.entries(), POLL).toMatchObject([{ verb: 'delete', status: 200 }])
  })

  it("deletes a Job's pod with the Job", async () => {
    const { page, server, kube, button, openObject } = await openWorkloads(demoWorkloads('seed'))
    const pods = async () => (await kube.resource('v1', 'pods', { namespace: 'default' }).list().all()).items
    expect(await pods()).toHaveLength(1)
    await openObject('seed')
    answerQuestions(page, true)
    await button('Delete').click()
    await page.getByRole('article').waitFor({ state: 'detached' })
    await server.cluster.settled()
    expect(await pods()).toEqual([])
  })

  it('stays on a pod that has disappeared, and offers no Delete', async () => {
    const { page, kube, button, openObject } = await openWorkloads([workload('Deployment', 'web')])
    const pods = kube.resource('v1', 'pods', { namespace: 'default' })
    const name = (await pods.list().all()).items[0]!.metadata!.name!
    await openObject('web')
    const objects = page.getByRole('combobox', { name: 'Object' })
    await objects.selectOption(`Pod ${name}`)
    await page.getByRole('textbox').getByText('kind: Pod').first().waitFor()
    await pods.delete(name, { gracePeriodSeconds: 0 })
    await page.getByText('This object has been deleted.').waitFor()
    // The replacement shows that the list has followed.
    await expect.poll(() => objects.getByRole('option', { name: /^Pod / }).count(), POLL).toBe(2)
    expect(await page.getByRole('article').getByRole('heading').textContent()).toBe(name)
    expect(await button('Delete').isDisabled()).toBe(true)
  })

  it('keeps unsaved text of a workload that has been deleted', async () => {
    const { page, kube, button, row, editor, openObject, paste } = await openWorkloads([workload('Deployment', 'web')])
    await openObject('web')
    await paste('# an hour of work')
    await kube.resource('apps/v1', 'deployments', { namespace: 'default' }).delete('web')
    await page.getByText('no workloads yet').waitFor()
    await button('Close the object').click()
    await button('Deployment default/web').click()
    expect(await editor.innerText()).toBe('# an hour of work')
    expect(await row('web').count()).toBe(0)
  })

  it("shows a recreated Deployment's own Events, with their times", async () => {
    const { page, server, kube, button, openObject } = await openWorkloads([
      workload('Deployment', 'web', { replicas: 2 }),
    ])
    await openObject('web')
    await button('Events').click()
    const events = page.getByRole('list', { name: 'Events' }).getByRole('listitem')
    await events.getByText('from 0 to 2').waitFor()
    await kube.resource('apps/v1', 'deployments', { namespace: 'default' }).delete('web')
    await server.cluster.settled()
    await server.load(workload('Deployment', 'web', { replicas: 3 }))
    await events.getByText('from 0 to 3').waitFor()
    expect(await events.allTextContents()).toEqual([expect.stringMatching(/×1, \d+s agoScaled up .* to 3$/)])
  })

  it.each([
    [1000, 0],
    [1001, 1],
  ])('shows the end of a log of %i lines, with %i notices that it is cut', async (lines, notices) => {
    const script = `echo "${Array.from({ length: lines }, (_, index) => `line ${index + 1}`).join('\n')}"; exit 1`
    const job = workload('Job', 'chatty', { backoffLimit: 0 }, { image: 'busybox', command: ['sh', '-c', script] })
    const { page, row } = await openWorkloads([job])
    await row('chatty').getByText('failing').click()
    const shown = (await page.getByRole('log').textContent())!.trimEnd().split('\n')
    expect(shown).toHaveLength(1000)
    expect(shown.at(-1)).toBe(`line ${lines}`)
    expect(await page.getByText('cut to its last 1,000 lines').count()).toBe(notices)
  })
})

describe.skipIf(!hasBrowser)('a workload whose volume is missing', () => {
  it.each([{ secret: { secretName: 'gone' } }, { configMap: { name: 'gone' } }])('fails with %j', async (source) => {
    const container = { name: 'app', image: 'web', volumeMounts: [{ name: 'data', mountPath: '/data' }] }
    const spec = { containers: [container], volumes: [{ name: 'data', ...source }] }
    const stuck = workload('Deployment', 'web', { template: { metadata: { labels: { app: 'web' } }, spec } })
    const { page, row } = await openWorkloads([workload('Deployment', 'api'), stuck])
    await row('web').getByText('FailedMount').waitFor()

    expect(await page.getByRole('row').nth(1).textContent()).toMatch(/^web.*failing/)
  })
})
