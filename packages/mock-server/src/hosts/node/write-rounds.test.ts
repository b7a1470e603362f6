import { expect, it } from 'vitest'
import { WriteRounds } from './write-rounds.ts'

/** Sockets whose writes take so many milliseconds each, and what becomes due. */
function world(costMs: number) {
  let now = 0
  const due: { run: () => void; in: number }[] = []
  const sent: string[] = []
  const rounds = new WriteRounds({
    now: () => now,
    soon: (run) => due.push({ run, in: 0 }),
    later: (run, ms) => due.push({ run, in: ms }),
  })
  const socket = (name: string) => ({
    cork: () => undefined,
    uncork: () => {
      now += costMs
      sent.push(name)
    },
  })
  return { rounds, due, sent, a: socket('a'), b: socket('b') }
}

it('sends at the end of the turn what was written, once a socket', () => {
  const { rounds, due, sent, a, b } = world(0.1)
  for (const socket of [a, b, a, a]) rounds.hold(socket)
  expect(sent).toEqual([])
  expect(due.map((one) => one.in)).toEqual([0])
  due.pop()!.run()
  expect(sent).toEqual(['a', 'b'])
  // The round was short: the next has not to wait.
  expect(due).toEqual([])
})

it('pauses after a round that took long, while writes gather', () => {
  const { rounds, due, sent, a, b } = world(3)
  for (const socket of [a, b]) rounds.hold(socket)
  due.pop()!.run()
  expect(sent).toEqual(['a', 'b'])
  for (const socket of [a, b, a]) rounds.hold(socket)
  expect(due.map((one) => one.in)).toEqual([12])
  due.pop()!.run()
  expect(sent).toEqual(['a', 'b', 'a', 'b'])
  // One that is full does not wait for its round.
  rounds.hold(a)
  rounds.release(a)
  expect(sent).toHaveLength(5)
})
