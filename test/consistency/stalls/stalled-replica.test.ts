import { describe, expect, it, vi } from 'vitest'
import { ReplicaComparison } from '../../../packages/client/src/node/http/replica-comparison.ts'
import { ListLine } from '../../../packages/client/src/session/pin/list-line.ts'
import { CLIENTS } from '../wiring/senders.ts'
import { BALANCING } from './balancer.ts'
import { playStalledReplica } from './stalled-replica.ts'

describe.each(BALANCING)('with balancing by %s', (by) => {
  it.each([0, 1])('most lists avoid a stalled replica with seed %d', async (seed) => {
    expect(await playStalledReplica(by, seed, { isStrict: true })).toEqual([])
  })
})

it('the checker finds a line that continues although another replica is current', async () => {
  const { recordMiss } = ListLine.prototype
  using _ = vi.spyOn(ListLine.prototype, 'recordMiss').mockImplementation(function (this: ListLine, result) {
    recordMiss.call(this, { ...result, baseline: { ...result.baseline, version: '999999' } })
  })
  expect(await playStalledReplica('request', 1, { clients: CLIENTS })).toContainEqual(
    expect.stringContaining('delayed most lists'),
  )
})

it('the checker finds a connect() that stays on the stalled replica', async () => {
  using _ = vi.spyOn(ReplicaComparison.prototype, 'run').mockResolvedValue()
  const violations = await playStalledReplica('connection', 0, { clients: ['connect()'] })
  expect(violations).toContainEqual(expect.stringContaining('most lists did not reach another replica'))
})

it('axios does not return to the stalled replica for users who arrive after a 504', async () => {
  expect(await playStalledReplica('connection', 109, { clients: ['axios'] })).toEqual([])
})

it.each([
  { by: 'request', seed: 3, clients: CLIENTS },
  { by: 'connection', seed: 23, clients: ['fetch'] },
] as const)(
  'a known limit: with balancing by $by, the line can delay most users who arrive after a 504',
  async ({ by, seed, clients }) => {
    const violations = await playStalledReplica(by, seed, { isLate: true, isStrict: true, clients })
    expect(violations).toEqual([expect.stringContaining('delayed most lists')])
  },
)
