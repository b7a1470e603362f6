import { describe, expect, it, onTestFinished } from 'vitest'
import { WEB, labelled, setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import type { ConfigMap } from '../../../test/support/kube.ts'
import { item, manualServer } from '../../../test/support/stubs/manual-server.ts'
import { Informer, KubeCache } from '../../index.ts'

type Transform = (object: ConfigMap) => void

const REMOVALS: Record<string, Transform> = {
  'deletes a label': ({ metadata }) => void delete metadata.labels!['app'],
  'deletes all labels': ({ metadata }) => void delete metadata.labels,
}
const EDITS: Record<string, Transform> = {
  ...REMOVALS,
  'changes a label': ({ metadata }) => void (metadata.labels!['app'] = 'db'),
  'adds a label': ({ metadata }) => void (metadata.labels!['seen'] = 'yes'),
}

it.each(Object.entries(REMOVALS))('a view keeps the labels if a transform %s in place', async (_, transform) => {
  const { cache, maps, run } = await setUpCache()
  await run(maps.create(labelled('a')))
  expect(await run(cache.of(maps, { transform }).list(WEB))).toMatchObject([labelled('a')])
})

describe.each(Object.entries(EDITS))('after a transform %s in place', (_, transform) => {
  it.each(['view', 'informer'])(
    'a lagging view returns an object that another %s with that transform has received',
    async (kind) => {
      const { maps, storage, clock } = manualServer([])
      const cache = new KubeCache()
      onTestFinished(() => cache.close())
      const lagging = cache.of(maps, { labelSelector: 'app=web,!seen', watchList: false })
      await lagging.list()
      Object.assign(storage, { version: 11, items: [item('a', 11)] })
      const options = { transform: transform as never, watchList: false }
      if (kind === 'view') await cache.of(maps, options).get('a')
      else {
        const informer = new Informer(maps, options)
        onTestFinished(() => informer.stop())
        await informer.start().whenSynced()
      }
      const read = lagging.get('a')
      await clock.step(1000)
      expect(await read).toHaveProperty('metadata.name', 'a')
    },
  )
})
