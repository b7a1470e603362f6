import { expect, it, onTestFinished } from 'vitest'
import { WEB, labelled, setUpCache } from '../../test/cache-setup.ts'
import { Controller } from './controller.ts'

it.each([
  ['informer', undefined, 2],
  ['informer', false, 1],
  ['for', undefined, 1],
  ['for', true, 2],
])(
  'with "%s" and independentKeys: %s, reconciles %i of two keys while the first write is not in the store',
  async (form, independentKeys, expected) => {
    const { maps, run, follow, control, cluster } = await setUpCache()
    for (const name of ['a', 'b']) await run(maps.create(labelled(name)))
    const { informer } = await follow(WEB)
    control.freeze()
    let count = 0
    const options = {
      ...(independentKeys !== undefined && { independentKeys }),
      async reconcile(): Promise<void> {
        if (++count === 1) await maps.patch('a', { data: { changed: 'yes' } })
      },
    }
    const controller =
      form === 'for' ? new Controller({ for: informer, ...options }) : new Controller({ informer, ...options })
    const stop = new AbortController()
    onTestFinished(() => stop.abort())
    void controller.run({ signal: stop.signal })
    await cluster.clock.step(1000)
    expect(count).toBe(expected)
  },
)
