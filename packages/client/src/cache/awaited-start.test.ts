import { expect, it } from 'vitest'
import { mapsOf, operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { Controller, Informer, KubeCache } from '../index.ts'

async function warningsOf(program: (informer: Informer, signal: AbortSignal) => Promise<unknown>) {
  const { connect, run, signal } = operatorCluster()
  const { kube, warnings } = connect()
  await run(program(new Informer(mapsOf(kube), { signal }), signal))
  return warnings
}

const started = async (informer: Informer) => informer.start()

it('warns once of a read of the store after start() was awaited', async () => {
  const warnings = await warningsOf(async (informer) => {
    expect(await started(informer)).toBe(informer)
    return [informer.store.list(), informer.store.get('a')]
  })
  expect(warnings).toEqual([expect.stringContaining('await informer.start().whenSynced()')])
})

it.each<[string, Parameters<typeof warningsOf>[0]]>([
  ['waits for the sync', async (informer) => (await (await started(informer)).whenSynced(), informer.store.list())],
  ['shows the store before the sync', async (informer) => informer.start().store.list()],
  ['checks for the sync', async (informer) => [(await started(informer)).synced, informer.store.list()]],
  ['awaits the informer before it starts', async (informer) => (await Promise.resolve(informer)).start().store.list()],
  [
    'passes the informer to a controller',
    async (informer, signal) => {
      const controller = new Controller({ for: await started(informer), async reconcile() {} })
      void controller.run({ signal })
      await controller.whenIdle()
    },
  ],
])('does not warn a program that %s', async (_, program) => {
  expect(await warningsOf(program)).toEqual([])
})

it('a KubeCache that is given a client names of()', () => {
  expect(() => new KubeCache(operatorCluster().admin as never)).toThrow('new KubeCache().of(kube.resource(')
})
