import { describe, expect, it, vi } from 'vitest'
import { ListLine } from '../../../packages/client/src/session/pin/list-line.ts'
import { BALANCING } from './balancer.ts'
import { playStalledReplica } from './stalled-replica.ts'

describe.each(BALANCING)('with balancing by %s', (by) => {
  it.each([0, 1])('most lists avoid a stalled replica with seed %d', async (seed) => {
    expect(await playStalledReplica(by, seed)).toEqual([])
  })
})

it('the checker finds a line that continues although another replica is current', async () => {
  const { recordMiss } = ListLine.prototype
  using _ = vi.spyOn(ListLine.prototype, 'recordMiss').mockImplementation(function (this: ListLine, result) {
    recordMiss.call(this, { ...result, baseline: { ...result.baseline, version: '999999' } })
  })
  expect(await playStalledReplica('request', 1)).toContainEqual(expect.stringContaining('delayed most lists'))
})

it('a known limit: with balancing by request, the line can still delay most users who arrive after a 504', async () => {
  expect(await playStalledReplica('request', 3, true)).toEqual([expect.stringContaining('delayed most lists')])
})
