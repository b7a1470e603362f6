// Judges whether the calls of a history have succeeded when they could, and have ended when they had to.
import type { Attempt } from './network.ts'
import type { Call, History } from './play.ts'
import { BRIEF_MS } from './program.ts'

const DEADLINE_MS = 120_000
const MARGIN_MS = 5000
const RETRY_BUDGET = 100

/** @param noiseMs how early a timer may seem to fire, in real time */
export function violationsOf(history: History, noiseMs = 0): string[] {
  return history.calls.flatMap((call) => {
    const own = history.attempts.filter((attempt) => attempt.call === call.index)
    const ofWrite = [hiddenEffect(call, own), repeatedWrite(own), overtakenWrite(call, own, history)]
    return [lateEnd(call), needlessFailure(call, own, history), earlyRepeat(own, noiseMs), ...ofWrite]
      .filter((problem) => problem !== undefined)
      .map((problem) => `call ${call.index} (${call.verb} ${call.name} at ${call.atMs} ms) ${problem}`)
  })
}

function lateEnd({ atMs, endedMs }: Call): string | undefined {
  return endedMs - atMs > DEADLINE_MS + MARGIN_MS ? `outlasted its deadline: ${endedMs - atMs} ms` : undefined
}

function needlessFailure(call: Call, own: readonly Attempt[], history: History): string | undefined {
  if (!call.failure || history.program.faults.some(({ untilMs }) => untilMs > BRIEF_MS)) return undefined
  const last = own.findLast(({ method }) => method !== 'GET')
  if (isInDoubt(last) || dependsOnHungAttempt(call, history) || hasUsedUpBudget(call, history)) return undefined
  return `failed needlessly after ${call.endedMs - call.atMs} ms: ${call.failure.message}`
}

function isInDoubt(write: Attempt | undefined): boolean {
  return write?.fault === 'lost' || write?.fault === 'gateway' || write?.fault === 'dead-sockets'
}

/** Each retry after a 429 without Retry-After costs a token, and the manual promises no more than the budget. */
function hasUsedUpBudget({ failure, endedMs }: Call, { attempts }: History): boolean {
  const limited = attempts.filter(({ fault, sentMs }) => fault === 'rate-limit' && sentMs < endedMs)
  return failure?.message === 'status 429' && limited.length > RETRY_BUDGET
}

/** Whether the call's own attempt has hung, or one that it has shared or queued behind. A probe is no excuse. */
function dependsOnHungAttempt(call: Call, { calls, attempts }: History): boolean {
  return attempts.some((attempt) => {
    const sender = calls.find(({ index }) => index === attempt.call)
    if (attempt.fault !== 'hang' || !sender || !isAttemptOf(sender, attempt)) return false
    const isSame = sender.verb === call.verb && sender.request.path === call.request.path && call.verb !== 'create'
    return sender === call || (isSame && sender.atMs <= call.atMs && call.atMs < sender.atMs + DEADLINE_MS)
  })
}

function isAttemptOf({ request }: Call, { method, url }: Attempt): boolean {
  return method === request.method && url.pathname === request.path.split('?')[0]
}

/** Compares each request with the previous one of the same method and path, so a write is not its probe's repeat. */
function earlyRepeat(own: readonly Attempt[], noiseMs: number): string | undefined {
  const previous = new Map<string, Attempt>()
  for (const attempt of own) {
    const target = `${attempt.method} ${attempt.url.pathname}`
    const { endedMs = 0, retryAfterMs, status } = previous.get(target) ?? {}
    previous.set(target, attempt)
    const isFallback = status === 504 && !attempt.url.searchParams.has('resourceVersion')
    const waitedMs = attempt.sentMs - endedMs
    if (retryAfterMs && waitedMs + noiseMs < retryAfterMs && !isFallback)
      return `repeated ${target} after ${waitedMs} ms, despite a Retry-After of ${retryAfterMs} ms`
  }
  return undefined
}

function hiddenEffect({ failure, endedMs }: Call, own: readonly Attempt[]): string | undefined {
  const applied = own.filter(({ isApplied }) => isApplied)
  if (applied.length > 1) return 'was applied twice'
  if (applied.some(({ sentMs }) => sentMs > endedMs)) return 'was sent after it had ended'
  return applied.length > 0 && failure?.mayHaveBeenApplied === false ? 'was applied, but failed as unsent' : undefined
}

function repeatedWrite(own: readonly Attempt[]): string | undefined {
  const repeated = own.filter(({ method }) => method !== 'GET').slice(0, -1)
  return repeated.some(isInDoubt) ? 'was sent again, although it may have been applied' : undefined
}

function overtakenWrite(call: Call, own: readonly Attempt[], { calls, attempts }: History): string | undefined {
  const last = own.findLast(({ method }) => method === 'PUT')
  if (!last) return undefined
  const overtaker = attempts.slice(0, attempts.indexOf(last)).find(({ method, call: index }) => {
    const other = calls[index!]
    return method === 'PUT' && other?.name === call.name && (other.atMs - call.atMs || other.index - call.index) > 0
  })
  return overtaker && `was sent after the later call ${overtaker.call}`
}
