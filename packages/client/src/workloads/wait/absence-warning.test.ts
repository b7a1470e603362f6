import { expect, it, onTestFinished, vi } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { waitForCondition } from './wait-for.ts'

async function startWaiting() {
  const cluster = await startCluster()
  const { clock } = cluster
  const warn = vi.fn()
  const pods = clientOf(cluster, { warn }).resource('v1', 'pods', { namespace: 'default' })
  const controller = new AbortController()
  onTestFinished(() => {
    controller.abort()
    return cluster.close()
  })
  const result = waitForCondition(pods, 'a', 'Ready', { signal: controller.signal }).catch((error: unknown) => error)
  const thenWait = (write: Promise<unknown>, ms: number) => settle(clock, write).then(() => clock.step(ms))
  const pod = { metadata: { name: 'a' }, spec: { containers: [{ name: 'c', image: 'web' }] } }
  const create = () => thenWait(pods.create(pod), 1000)
  const deleteFor = (ms: number) => thenWait(pods.delete('a'), ms)
  return { clock, warn, pods, controller, result, create, deleteFor }
}

it('warns once if the object stays deleted, and keeps waiting', async () => {
  const { clock, warn, pods, result, create, deleteFor } = await startWaiting()
  for (const _ of [1, 2]) {
    await create()
    await deleteFor(11_000)
    expect(warn.mock.calls).toEqual([[expect.stringContaining('Pod default/a was deleted')]])
  }
  await create()
  await pods.status.patch('a', { status: { conditions: [{ type: 'Ready', status: 'True' }] } })
  expect(await settle(clock, result)).toMatchObject({ kind: 'Pod' })
})

it('does not warn before the object exists, if it is replaced, or after the wait', async () => {
  const { clock, warn, controller, create, deleteFor } = await startWaiting()
  await clock.step(20_000)
  for (const _ of [1, 2]) {
    await create()
    await deleteFor(9000)
  }
  controller.abort()
  await clock.step(20_000)
  expect(warn).not.toHaveBeenCalled()
})
