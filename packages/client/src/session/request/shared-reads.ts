import { laterOf } from '../../lib/instant.ts'
import { type Flight, SingleFlight } from '../../lib/single-flight.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { ANY_VERSION, isNewer } from '../../protocol/resource-version.ts'
import type { Call, CallResult } from './call.ts'
import type { Answered } from '../exchange.ts'
import { identityKey } from './identity-key.ts'

/** A read that others may join. */
interface Leader<A extends Answered> {
  readonly call: Call<A>
  /** Most reads overlap with no other of their URL, so a fixed identity is not encoded until one does. */
  identity: string | undefined
  hasFollowers: boolean
  hasResult: boolean
}

/** Serves identical concurrent reads with one request. */
export class SharedReads {
  readonly #flights = new SingleFlight<Leader<Answered>, CallResult<Answered>>()
  readonly #onJoin: () => void

  constructor(onJoin: () => void) {
    this.#onJoin = onJoin
  }

  /** Runs a call, or joins an identical one. */
  run<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    if (!call.isShareable) return call.run()
    let identity = call.exchange.hasFixedIdentity ? undefined : identityOf(call)
    const flight = this.#flights.find(
      call.url,
      (leader) =>
        !leader.hasResult && (leader.identity ??= identityOf(leader.call)) === (identity ??= identityOf(call)),
    ) as Flight<Leader<A>, CallResult<A>> | undefined
    if (flight && canJoin(flight.leader.call, call)) return this.#follow(flight, call)
    return this.#lead({ call, identity, hasFollowers: false, hasResult: false })
  }

  async #lead<A extends Answered>(leader: Leader<A>): Promise<CallResult<A>> {
    const { call } = leader
    const runAndBuffer = async (): Promise<CallResult<A>> => {
      const result = await call.run()
      leader.hasResult = true
      // Once the body is buffered, one caller's abort cannot break it for the others.
      if (leader.hasFollowers && result.reply && !isEndless(result)) await call.exchange.read(result.reply)
      return result
    }
    const result = (await this.#flights.start(call.url, leader, runAndBuffer).result) as CallResult<A>
    return leader.hasFollowers && !isEndless(result) ? copyFor(call, result) : result
  }

  async #follow<A extends Answered>(flight: Flight<Leader<A>, CallResult<A>>, call: Call<A>): Promise<CallResult<A>> {
    const leader = flight.leader.call
    const joinedLate = leader.tries.length > 0
    flight.leader.hasFollowers = true
    // Further attempts must also respect this caller's pin window.
    leader.calledAt = laterOf(leader.calledAt, call.calledAt)!
    this.#onJoin()
    await flight.ended(call.signal)
    // The leader's signal and deadline do not apply to this caller.
    if (leader.exchange.signal?.aborted || (joinedLate && leader.giveUpReason === 'deadline')) return this.run(call)
    const result = await flight.result
    return isEndless(result) ? call.run() : copyFor(call, result)
  }
}

function identityOf({ exchange: { method, identity, options }, request }: Call<Answered>): string {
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
