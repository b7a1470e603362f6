import { yieldMacrotask } from '@freshread/core/apiserver'
import { expect, it } from 'vitest'
import type { Resource } from '../resources/resource.ts'
import { LongLists } from './long-lists.ts'

it('builds one long list per event loop turn, and other lists immediately', async () => {
  const lists = new LongLists()
  const [pods, nodes] = [{}, {}] as Resource[]
  lists.note(pods!)
  const made: number[] = []
  const ask = async (n: number, resource: Resource): Promise<void> => {
    await lists.turn(resource)
    made.push(n)
  }
  const all = Promise.all([ask(1, pods!), ask(2, pods!), ask(3, pods!), ask(4, nodes!)])
  const seen: number[][] = []
  for (let turn = 0; turn < 3; turn++) {
    await yieldMacrotask()
    seen.push([...made])
  }
  await all
  expect(seen).toEqual([
    [1, 4, 2],
    [1, 4, 2, 3],
    [1, 4, 2, 3],
  ])
})
