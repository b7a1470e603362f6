// Tries a host's addresses with overlapping attempts, as in RFC 8305. Node's own `autoSelectFamily` cancels each
// attempt when it starts the next, so a slow address would never connect.
import dns, { type LookupAddress } from 'node:dns'
import type { LookupFunction, Socket } from 'node:net'
import { startTimer } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import { networkClock } from './event-loop.ts'

/** Go's delay before it tries the other address family. */
const ATTEMPT_DELAY_MS = 300

/**
 * Races connections to a host's IP addresses. Keeps the first socket that connects, and destroys the others.
 *
 * @param open starts a connection with the given `lookup`. The DNS query runs inside the first connection attempt, so a
 * library that mocks sockets sees the host name and can prevent the query.
 * @param onConnect receives the connected socket before that socket emits another event
 */
export function raceAddresses<T>(
  open: (lookup: LookupFunction) => Socket,
  onConnect: (socket: Socket) => Promise<T>,
  signal: AbortSignal,
  resolveName: LookupFunction = dns.lookup,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const attempts = new Set<Socket>()
    const errors: Error[] = []
    let untried: LookupAddress[] = []
    let isFinished = false
    let cancelTimer: (() => void) | undefined

    const finish = (): void => {
      isFinished = true
      cancelTimer?.()
      removeAbortListener()
      for (const socket of attempts) socket.destroy()
      attempts.clear()
    }
    const attempt = (lookup: LookupFunction): void => {
      const socket = open(lookup)
      attempts.add(socket)
      socket.once('connect', () => {
        attempts.delete(socket)
        finish()
        resolve(onConnect(socket))
      })
      socket.on('error', (error) => {
        if (!attempts.delete(socket)) return
        errors.push(error)
        if (untried.length > 0) return attemptNext()
        if (attempts.size > 0) return
        finish()
        reject(errors.length > 1 ? aggregate(errors) : error)
      })
    }
    const scheduleNext = (): void => {
      cancelTimer?.()
      if (untried.length > 0 && !isFinished) cancelTimer = startTimer(networkClock, attemptNext, ATTEMPT_DELAY_MS)
    }
    const attemptNext = (): void => {
      attempt(lookupOf(untried.shift()!))
      scheduleNext()
    }

    signal.throwIfAborted()
    attempt((host, options, callback) => {
      resolveName(host, { ...options, all: true }, (error, found, family = 4) => {
        const [first, ...others] = typeof found === 'string' ? [{ address: found, family }] : alternate(found ?? [])
        if (error || !first) return callback(error, [])
        untried = others
        scheduleNext()
        lookupOf(first)(host, options, callback)
      })
    })
    const removeAbortListener = onAbort(signal, () => {
      finish()
      reject(signal.reason as Error)
    })
  })
}

function lookupOf(found: LookupAddress): LookupFunction {
  return (_, { all }, callback) => {
    process.nextTick(() => (all ? callback(null, [found]) : callback(null, found.address, found.family)))
  }
}

/** Alternates IPv4 and IPv6 addresses, so that a broken address family causes only one delay. */
function alternate(addresses: readonly LookupAddress[]): LookupAddress[] {
  const preferred = addresses.filter(({ family }) => family === addresses[0]!.family)
  const others = addresses.filter((address) => !preferred.includes(address))
  return addresses.flatMap((_, index) => [preferred[index] ?? [], others[index] ?? []].flat())
}

/** Combines the errors of several addresses. As in Node, the result has the first error's code. */
function aggregate(errors: NodeJS.ErrnoException[]): Error {
  return Object.assign(new AggregateError(errors), { code: errors[0]!.code })
}
