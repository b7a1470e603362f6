import { deadlineOf, hasHiddenDeadline } from '../../../lib/deadline.ts'
import { elapsedMs, instantNow } from '../../../lib/instant.ts'
import { onAbort } from '../../../lib/signal.ts'
import { type Flight, SingleFlight } from '../../../lib/single-flight.ts'
import { hasFiniteBody } from '../../../protocol/headers.ts'
import { isObjectRead } from '../../../protocol/request-path.ts'
import { ANY_VERSION, isNewer } from '../../../protocol/resource-version.ts'
import { MAYBE_STUCK_MS } from '../../../failures/time-left.ts'
import type { CallResult } from '../call.ts'
import type { Read } from './read.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { identityKey } from '../../../lib/identity-key.ts'

/** A read whose request identical reads may share. */
interface Leader<A extends AdapterResponse> {
  readonly call: Read<A>
  /** The read's identity key. It is computed lazily if possible, because reads of the same URL rarely overlap. */
  identity: string | undefined
  hasFollowers: boolean
  hasResult: boolean
  /** Rejects the leader's own call, while the request continues for the other callers. */
  reject?(reason: unknown): void
}

/** Whether identical concurrent reads may use one request. */
export function isShareable({ exchange, request, settings }: Read<AdapterResponse>): boolean {
  return (settings.share ?? !exchange.customTransport) && isObjectRead(request) && Boolean(exchange.identity)
}

/** Serves identical concurrent reads with one request. */
export class SharedReads {
  readonly #flights = new SingleFlight<Leader<AdapterResponse>, CallResult<AdapterResponse>>()

  /** Runs a call, or joins an identical one. */
  share<A extends AdapterResponse>(call: Read<A>): Promise<CallResult<A>> {
    call.leader = undefined
    let identity = call.exchange.hasFixedIdentity ? undefined : identityOf(call)
    const flight = this.#flights.find(
      call.url,
      (leader) =>
        !leader.hasResult && (leader.identity ??= identityOf(leader.call)) === (identity ??= identityOf(call)),
    ) as Flight<Leader<A>, CallResult<A>> | undefined
    if (flight && canJoin(flight.leader.call, call)) return this.#follow(flight, call)
    return this.#lead({ call, identity, hasFollowers: false, hasResult: false })
  }

  async #lead<A extends AdapterResponse>(leader: Leader<A>): Promise<CallResult<A>> {
    const { call } = leader
    const runAndBuffer = async (): Promise<CallResult<A>> => {
      const result = await call.runAttempts()
      leader.hasResult = true
      // An attempt that follows only the flight's signal may still be hanging.
      const timedOut = attemptTimeoutOf(call)
      if (timedOut) flight.abort(timedOut)
      // Once the body is buffered, one caller's abort cannot break it for the others.
      if (leader.hasFollowers && result.reply && !isEndless(result)) await call.exchange.read(result.reply)
      return result
    }
    const flight = this.#flights.start(call.url, leader, runAndBuffer)
    const result = (await new Promise<CallResult<AdapterResponse>>((resolve, reject) => {
      leader.reject = reject
      flight.result.then(resolve, reject)
    })) as CallResult<A>
    if (!isEndless(result)) return leader.hasFollowers ? copyFor(call, result) : result
    // Only the leader receives a body that may never end. No follower depends on it, so let the leader abort it.
    if (call.sharedSignal) onAbort(call.signal, () => flight.abort(call.signal?.reason))
    return result
  }

  async #follow<A extends AdapterResponse>(
    flight: Flight<Leader<A>, CallResult<A>>,
    call: Read<A>,
  ): Promise<CallResult<A>> {
    const leader = flight.leader.call
    const hasMoreTime = !!leader.lastAttempt || call.pin.hasMoreTimeThan(leader.pin)
    flight.leader.hasFollowers = true
    call.leader = leader
    call.context.counters.shared++
    // Keep the request running even if the leader's caller aborts. The follower may not have time to start over.
    if (!leader.sharedSignal) {
      leader.sharedSignal = flight.signal
      flight.join(leader.signal).catch(flight.leader.reject!)
    }
    const shared = await flight.join(call.signal).catch(() => void call.signal?.throwIfAborted())
    // If the leader got a 429 that names a resource version, let this call retry at that version too. The version is
    // fresh enough, because this call started before the leader sent that request.
    call.consistentRetry.named = leader.consistentRetry.named
    call.time.inheritOutage(leader.time)
    const { time } = call
    const retryAfterMs = shared?.outcome.retryAfterMs ?? shared?.classification.hiddenRetryAfterMs ?? 0
    const hasTime = time.elapsedMs + retryAfterMs < time.limits.maxWaitMs
    // Without this, each follower of a silent request would get another attempt beyond its deadline.
    if (!hasTime && attemptTimeoutOf(leader)) call.timeout?.enforcer.expire()
    call.signal?.throwIfAborted()
    if (leader.signal?.aborted && !(leader.sharedSignal && shared?.reply)) return this.share(call)
    if (hasMoreTime && hasTime && leader.log.giveUpReason) {
      call.earlierFailure = { reason: shared!.outcome.kind, retryAt: time.now + retryAfterMs }
      return this.share(call)
    }
    const result = await flight.result
    return isEndless(result) ? call.runAttempts() : copyFor(call, result)
  }
}

/** The error with which the deadline has ended a read's attempt, for all of its callers. */
function attemptTimeoutOf({ deadline, timeout }: Read<AdapterResponse>): Error | undefined {
  return deadline.interrupts === 'attempts' ? timeout!.enforcer.error : undefined
}

function identityOf({ exchange, request }: Read<AdapterResponse>): string {
  const { method, identity, options } = exchange
  return identityKey([method.toUpperCase(), request.cluster, identity, exchange.identityDetails?.(), options])
}

/** Whether `call` can share the leader's request. The response must arrive in time, and be fresh enough for `call`. */
function canJoin(leader: Read<AdapterResponse>, call: Read<AdapterResponse>): boolean {
  const sentAt = leader.inFlight?.baseline.sentAt
  // Do not join a slow request, which may be hanging on a dead connection.
  if (sentAt && elapsedMs(sentAt, instantNow(leader.settings.clock)) >= MAYBE_STUCK_MS) return false
  // A call that is too late to wait for an outage must not wait through an earlier one.
  if (call.traffic.isDownForLong !== leader.traffic.isDownForLong) return false
  // A `token` function may hang for one call only.
  const hasOwnLogin = leader.exchange.loginBeforeSend && leader.exchange.customTransport
  if (hasOwnLogin && !sentAt && leader.time.elapsedMs >= MAYBE_STUCK_MS) return false
  // Do not join a leader that retries at the version from an earlier 429. It may miss writes made since then.
  if (leader.consistentRetry.named !== call.consistentRetry.named) return false
  // A caller with a timeout does not join a leader that is waiting to retry. The delay could outlast the timeout, even
  // if the server has already recovered.
  const isDelayed = leader.log.tries.length > 0 || (!!leader.earlierFailure && !call.earlierFailure)
  if (!leader.inFlight && isDelayed && mayTimeOut(call)) return false
  // A follower that starts over has no timer while it follows, so it must not depend on a call with a later deadline.
  if (call.deadline.interrupts === 'attempts' && leader.pin.hasMoreTimeThan(call.pin)) return false
  const { resourceVersion: offered, source } = leader.inFlight?.plan ?? leader.plan()
  if (source === 'pin' && !leader.pin.isInTimeFor(call.pin)) return false
  // Join a consistent read only before it is sent. After that, its response may miss a more recent write.
  if (offered === undefined) return !leader.inFlight
  const needed = call.plan().resourceVersion
  return needed !== undefined && (needed === ANY_VERSION || !isNewer(needed, offered))
}

function mayTimeOut({ exchange, signal, request }: Read<AdapterResponse>): boolean {
  return !!exchange.hasTimeout || hasHiddenDeadline(signal) || !!deadlineOf(signal) || request.query.has('timeout')
}

/** A body that may never end cannot be buffered, and so cannot be shared. */
function isEndless({ reply }: CallResult<AdapterResponse>): boolean {
  return reply !== undefined && !hasFiniteBody(reply.response)
}

function copyFor<A extends AdapterResponse>({ exchange }: Read<A>, result: CallResult<A>): CallResult<A> {
  return result.reply && exchange.copy ? { ...result, reply: exchange.copy(result.reply) } : result
}
