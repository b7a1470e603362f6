import { abortable } from '../lib/deadline.ts'
import { laterOf } from '../lib/instant.ts'
import { hasFiniteBody } from '../protocol/headers.ts'
import { ANY_VERSION, isNewer } from '../protocol/resource-version.ts'
import type { Call, CallResult } from './call.ts'
import type { Answered } from './exchange.ts'
import { identityKey } from './identity-key.ts'

/** A read that others may join. */
interface Flight<A extends Answered> {
  readonly leader: Call<A>
  /** Most reads overlap with no other of their URL, so a fixed identity is not encoded until one does. */
  key: string | undefined
  readonly result: Promise<CallResult<A>>
  hasFollowers: boolean
}

/** Serves identical concurrent reads with one request. */
export class SingleFlight {
  /** By URL, then by key. */
  readonly #flights = new Map<string, Map<string | undefined, Flight<Answered>>>()
  readonly #onJoin: () => void

  constructor(onJoin: () => void) {
    this.#onJoin = onJoin
  }

  /** Runs a call, or joins an identical one. */
  run<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    if (!call.isShareable) return call.run()
    const flights = this.#flights.get(call.url)
    if (!flights) return this.#lead(call.exchange.hasFixedIdentity ? undefined : keyOf(call), call)
    const first = flights.get(undefined)
    if (first) {
      flights.delete(undefined)
      first.key = keyOf(first.leader)
      flights.set(first.key, first)
    }
    const key = keyOf(call)
    const flight = flights.get(key) as Flight<A> | undefined
    return flight && canJoin(flight.leader, call) ? this.#follow(flight, call) : this.#lead(key, call)
  }

  #remove(flight: Flight<Answered>): void {
    const flights = this.#flights.get(flight.leader.url)
    // A newer flight may have replaced this one.
    if (flights?.get(flight.key) !== flight) return
    flights.delete(flight.key)
    if (flights.size === 0) this.#flights.delete(flight.leader.url)
  }

  async #lead<A extends Answered>(key: string | undefined, leader: Call<A>): Promise<CallResult<A>> {
    const runAndBuffer = async (): Promise<CallResult<A>> => {
      let result: CallResult<A>
      try {
        result = await leader.run()
      } finally {
        this.#remove(flight)
      }
      // Once the body is buffered, one caller's abort cannot break it for the others.
      if (flight.hasFollowers && result.reply && !isEndless(result)) await leader.exchange.read(result.reply)
      return result
    }
    const flight: Flight<A> = { leader, key, hasFollowers: false, result: runAndBuffer() }
    this.#flights.set(leader.url, (this.#flights.get(leader.url) ?? new Map()).set(key, flight))
    const result = await flight.result
    return flight.hasFollowers && !isEndless(result) ? copyFor(leader, result) : result
  }

  async #follow<A extends Answered>(flight: Flight<A>, call: Call<A>): Promise<CallResult<A>> {
    const { leader } = flight
    const joinedLate = leader.tries.length > 0
    flight.hasFollowers = true
    // Further attempts must also respect this caller's pin window.
    leader.calledAt = laterOf(leader.calledAt, call.calledAt)!
    this.#onJoin()
    await abortable(Promise.allSettled([flight.result]), call.signal)
    // The leader's signal and deadline do not apply to this caller.
    if (leader.exchange.signal?.aborted || (joinedLate && leader.giveUpReason === 'deadline')) return this.run(call)
    const result = await flight.result
    return isEndless(result) ? call.run() : copyFor(call, result)
  }
}

function keyOf({ exchange: { method, identity, options }, request }: Call<Answered>): string {
  return identityKey([method.toUpperCase(), request.cluster, identity, options])
}

/** Whether the leader's response will be at least as fresh as the one that `call` would get by itself. */
function canJoin(leader: Call<Answered>, call: Call<Answered>): boolean {
  const offered = (leader.inFlight ?? leader.plan()).resourceVersion
  // A consistent read that was already sent may miss a write made since.
  if (offered === undefined) return !leader.inFlight
  const needed = call.plan().resourceVersion
  return needed !== undefined && (needed === ANY_VERSION || !isNewer(needed, offered))
}

/** A body that may never end cannot be buffered, and so cannot be shared. */
function isEndless({ reply }: CallResult<Answered>): boolean {
  return reply !== undefined && !hasFiniteBody(reply.response)
}

function copyFor<A extends Answered>({ exchange }: Call<A>, result: CallResult<A>): CallResult<A> {
  return result.reply && exchange.copy ? { ...result, reply: exchange.copy(result.reply) } : result
}
