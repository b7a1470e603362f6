import { runAction } from '@freshread/client'
import { expect, test } from 'vitest'
import { explore } from './explore.ts'

const CONFIG_MAPS = 'http://kube.test/api/v1/namespaces/default/configmaps'

test("a crash releases the keys of the program's actions", async () => {
  const { unmet } = await explore({
    run: ({ fetch }) =>
      runAction({ key: 'a', timeoutMs: 1000 }, async () => {
        const init = { method: 'POST', headers: { 'content-type': 'application/json' } }
        await fetch(CONFIG_MAPS, { ...init, body: JSON.stringify({ metadata: { name: 'a' } }) })
        await fetch(CONFIG_MAPS, { ...init, body: JSON.stringify({ metadata: { name: 'b' }, data: { last: 'yes' } }) })
      }),
    eventually: async (server) =>
      expect(await server.dump('configmaps')).toContainEqual(expect.objectContaining({ data: { last: 'yes' } })),
    schedules: { faults: ['crash'] },
  })

  expect(unmet).toEqual([])
  expect(await runAction({ key: 'a', timeoutMs: 1000 }, () => 'free')).toBe('free')
})
