import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { LIST } from '../../../../test/support/stubs/scripted-session.ts'
import { FreshReadSession, wrapFetch } from '../../../fetch.ts'

/**
 * Receives `count` lists, reads the bodies with the given indexes, and returns the query of one more list.
 * Only with `fallback: 'unpin'` does an adapter return a list before its body has been read.
 */
async function queryAfter(count: number, read: number[]) {
  let query = ''
  const fetch = wrapFetch(
    async (url) => {
      query = new URL(url as string).search
      return Response.json({ kind: 'ConfigMapList', apiVersion: 'v1', metadata: { resourceVersion: '7' }, items: [] })
    },
    new FreshReadSession({ fallback: 'unpin' }),
  )
  const list = () => fetch(`${LIST}?resourceVersion=0`)
  const responses = await Promise.all(Array.from({ length: count }, list))
  for (const index of read) await responses[index]!.text()
  await list()
  return query
}

it('the next list is pinned only once the bodies of all earlier lists have been read, in any order', async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray([0, 1, 2], { minLength: 2 }), async (read) => {
      expect((await queryAfter(3, read)).includes('resourceVersion=7')).toBe(read.length === 3)
    }),
    { numRuns: 30 },
  )
})

it('an unread body still counts after a thousand later lists [slow]', async () => {
  const later = Array.from({ length: 1001 }, (_, index) => index + 1)
  expect(await queryAfter(1002, later)).toBe('')
})
