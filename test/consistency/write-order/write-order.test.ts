import { describe, expect, it, vi } from 'vitest'
import { OrderedWrite } from '../../../packages/client/src/session/call/write/ordered-write.ts'
import { orderViolationsOf } from './judge.ts'
import { type History, WRITERS, playWrites } from './play.ts'
import { LEASE, programOf, withStatusApplies } from './program.ts'
import { withoutOrder } from './unordered.ts'

const SEEDS = Array.from({ length: 16 }, (_, seed) => seed)

const brokenRules = (history: History) => orderViolationsOf(history).map((violation) => violation.split(':')[0])

describe.each(Object.keys(WRITERS))('%s', (writer) => {
  it.each(SEEDS)('applies writes in call order, and leaves no queue behind, with seed %i', async (seed) => {
    using queued = vi.spyOn(OrderedWrite, 'of')
    const history = await playWrites(writer, programOf(seed))
    expect(orderViolationsOf(history)).toEqual([])
    expect(history.applied).not.toEqual([])
    const [, queues] = queued.mock.calls[0]!
    expect([...queues.keys()]).toEqual([])
  })

  it('lets a retry undo a newer write if writes are not ordered', async () => {
    using _bug = withoutOrder()
    const history = await playWrites(writer, { ...programOf(4), latenciesMs: [10] })
    expect(brokenRules(history)).toContain('a write was applied before an earlier one')
  })

  it('produces the same history from the same seed', async () => {
    expect(await playWrites(writer, programOf(3))).toEqual(await playWrites(writer, programOf(3)))
  })
})

describe.each(['KubeClient', 'KubeClient with axios'])('%s', (writer) => {
  it.each(SEEDS)('keeps the place of an apply of only a status, with seed %i', async (seed) => {
    const history = await playWrites(writer, withStatusApplies(programOf(seed)))
    expect(orderViolationsOf(history)).toEqual([])
    expect(history.calls.map(({ verb }) => verb)).toContain('apply of a status')
  })
})

it('the checker finds that only the writes of Leases are not ordered', async () => {
  const { of } = OrderedWrite
  using _ = vi
    .spyOn(OrderedWrite, 'of')
    .mockImplementation((write, queues) => (write.request.resource === 'leases' ? undefined : of(write, queues)))
  const violations = orderViolationsOf(await playWrites('fetch', programOf(14)))
  expect(violations).toContainEqual(expect.stringContaining('a write was applied before an earlier one'))
  expect(violations.filter((violation) => !violation.includes(`"name":"${LEASE}"`))).toEqual([])
})

it('the checker finds a write that waits for another object', async () => {
  const history = await playWrites('fetch', programOf(0), { maxConcurrentWrites: 1 })
  expect(brokenRules(history)).toContain('a write was delayed after its turn')
})

it('the checker finds a call that never ends', async () => {
  using _ = vi.spyOn(OrderedWrite.prototype, 'waitForTurn').mockReturnValue(new Promise(() => {}))
  expect(brokenRules(await playWrites('fetch', programOf(0)))).toContain('a call did not end')
})
