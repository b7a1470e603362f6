import { expect, it, onTestFinished } from 'vitest'
import { GATE, startLagging } from '../../../../test/support/clusters/lagging-cluster.ts'
import { LIST, after, setup } from '../../../../test/support/stubs/scripted-session.ts'
import { LIST_NOT_YET, configMapList } from '../../../../test/support/stubs/scripted.ts'
import { Informer, type KubeClient } from '../../../index.ts'

const FAST_GATE = { ...GATE, tuning: { blockTimeout: 20 } }

it('a list outlasts a steady lag with a short blockTimeout', async () => {
  const { maps, others, timed, keepWriting } = await startLagging(4000, { server: FAST_GATE })
  const created = await keepWriting(others)
  expect((await timed(maps.list().all())).value?.items).toContainEqual(created)
})

it('a list outlasts a steady lag with a short blockTimeout while another resource is written', async () => {
  const { maps, others, timed, keepWriting } = await startLagging(4000, { server: FAST_GATE })
  await keepWriting((others.client as KubeClient).resource('v1', 'secrets', { namespace: 'default' }))
  expect((await timed(maps.list().all())).error).toBeUndefined()
})

it('an informer outlasts a steady lag with a short blockTimeout', async () => {
  const { clock, maps, others, keepWriting } = await startLagging(4000, { server: FAST_GATE })
  const { metadata } = await keepWriting(others)
  const informer = new Informer(maps, { watchList: false }).on('error', () => {}).start()
  onTestFinished(() => informer.stop())
  await clock.step(20_000)
  expect(informer.store.list().map((each) => each.metadata.name)).toContain(metadata.name)
})

it('injected 429s are retried unchanged while another client writes', async () => {
  const { maps, others, server, timed, keepWriting } = await startLagging(0)
  await keepWriting(others)
  server.control.failNext({ status: 429, cause: 'ResourceVersionTooLarge', times: 4, match: { verb: 'list' } })
  await timed(maps.list().all())
  expect(server.journal.reads().at(-1)?.url).not.toContain('resourceVersion')
})

it.each(['12, current: 6', '12, current: 5', '12, current: 4', '12, current: 11', '12'])(
  "a stub's 429s are retried unchanged if the second names %s",
  async (versions) => {
    const first = { ...LIST_NOT_YET, after: 0 }
    const second = { ...first, body: JSON.stringify(first.body).replace('7, current: 5', versions) }
    const { fetch, clock, queries } = setup([first, second, configMapList('12')])
    await after(clock, 2000, fetch(LIST))
    expect(queries()).toEqual(['', '', ''])
  },
)
