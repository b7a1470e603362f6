import { type LookupFunction, Socket } from 'node:net'
import { expect, it, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import { raceAddresses } from './address-race.ts'

/** Races sockets that connect or fail only when the test says so. */
function race(addresses: string[]) {
  const sockets = new Map<string, Socket>()
  const controller = new AbortController()
  const open = (lookup: LookupFunction) => {
    const socket = new Socket()
    lookup('host', {}, (_, address) => sockets.set(String(address), socket))
    return socket
  }
  const found = addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }))
  const resolveName: LookupFunction = (_host, _options, callback) => callback(null, found)
  const winner = raceAddresses(open, async (socket) => socket, controller.signal, resolveName)
  const attemptTo = (address: string) =>
    vi.waitUntil(() => sockets.get(address), { interval: 5, timeout: WAIT_TIMEOUT_MS })
  const fail = async (address: string, code: string) =>
    (await attemptTo(address)).destroy(Object.assign(new Error(address), { code }))
  return { winner, sockets, controller, attemptTo, fail }
}

it('keeps waiting for a slow address after the next has refused', async () => {
  const { winner, attemptTo, fail } = race(['a', 'b', 'c'])
  await fail('b', 'ECONNREFUSED')
  const [slow, last] = [await attemptTo('a'), await attemptTo('c')]
  slow.emit('connect')
  expect(await winner).toBe(slow)
  expect([slow.destroyed, last.destroyed]).toEqual([false, true])
})

it('alternates the families, and reports every failure', async () => {
  const { winner, sockets, fail } = race([':a', ':b', 'c'])
  await fail(':a', 'ENETUNREACH')
  await fail('c', 'ECONNREFUSED')
  await fail(':b', 'ENETUNREACH')
  await expect(winner).rejects.toMatchObject({ code: 'ENETUNREACH', errors: { length: 3 } })
  expect([...sockets.keys()]).toEqual([':a', 'c', ':b'])
})

it('destroys every attempt on abort', async () => {
  const { winner, controller, attemptTo } = race(['a', 'b'])
  const attempts = [await attemptTo('a'), await attemptTo('b')]
  controller.abort('reason')
  await expect(winner).rejects.toBe('reason')
  expect(attempts.map(({ destroyed }) => destroyed)).toEqual([true, true])
})
