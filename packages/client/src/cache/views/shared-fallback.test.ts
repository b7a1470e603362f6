import { expect, it, vi } from 'vitest'
import { labelled, setUpCache } from '../../../test/support/clusters/cache-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { allowWarning } from '../../../../../test/setup/warnings.ts'

it('reads that share a fallback transform each object once, and get their own copies', async () => {
  allowWarning('fails and keeps retrying')
  const { cache, maps, others, overrides, run } = await setUpCache()
  for (const name of ['a', 'b']) await run(others.create(labelled(name)))
  overrides.set('watch', () => statusResponse(403))
  const transform = vi.fn(() => {})
  const view = cache.of(maps, { transform })
  await run(view.list())
  await run(view.list())
  transform.mockClear()
  const [first, ...rest] = await Promise.all(Array.from({ length: 20 }, () => view.list()))
  first![0]!.metadata.labels!['app'] = 'changed'
  expect([transform.mock.calls.length, rest.at(-1)]).toMatchObject([2, [labelled('a'), labelled('b')]])
})
