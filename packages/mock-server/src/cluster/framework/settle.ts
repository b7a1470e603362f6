import { messageOf, pauseRealTime, realTimeoutSignal, yieldMacrotask } from '@freshread/core/apiserver'
import type { SharedInformers } from './informers.ts'
import type { WatchProgress } from './watch-progress.ts'

const DEFAULT_TIMEOUT_MS = 60_000
/**
 * By default, `settle()` fails if a lagging informer makes no progress for this long, as when a test freezes the watch
 * cache. The value is below the usual 5 s test timeout, so that the user sees the specific error from `settle()`.
 */
const STALL_TIMEOUT_MS = 3000
/**
 * After this many event loop turns without progress, the cluster is probably waiting for a timer or I/O. `settle()`
 * then polls every `POLL_MS` instead of on every turn.
 */
const FAST_POLL_TURNS = 100
const POLL_MS = 10

export interface SettleOptions {
  readonly timeoutMs?: number | undefined
  /** Returns true to stop waiting. It is called after each poll in which no informer has advanced. */
  readonly giveUp?: () => boolean
}

interface Activity {
  readonly informers: SharedInformers
  readonly signal: AbortSignal
  busy(): string[]
}

/**
 * Resolves when no component has work, no informer has advanced for an event loop turn, and all informers are up to
 * date. Only informers and timers trigger work, so the cluster then stays idle until the next timer fires.
 */
export async function settle(
  { informers, signal, busy }: Activity,
  { timeoutMs, giveUp }: SettleOptions,
): Promise<void> {
  const deadline = realTimeoutSignal(timeoutMs ?? DEFAULT_TIMEOUT_MS)
  let stall: AbortSignal | undefined
  let confirmation: Confirmation | undefined
  let quietTurns = 0
  while (!signal.aborted) {
    const position = informers.position()
    await (quietTurns < FAST_POLL_TURNS ? yieldMacrotask() : pauseRealTime(POLL_MS))
    const hasAdvanced = informers.position() !== position
    quietTurns = hasAdvanced ? 0 : quietTurns + 1
    const behind = informers.all().filter(({ isBehind }) => isBehind)
    const pending = [...behind.map(describeInformer), ...busy()]

    if (hasAdvanced || pending.length > 0 || confirmation?.state === 'failed') confirmation = undefined
    else if ((confirmation ??= confirm(informers)).state === 'done') return

    if (hasAdvanced || behind.length === 0) stall = undefined
    else if (timeoutMs === undefined) stall ??= realTimeoutSignal(STALL_TIMEOUT_MS)
    if (!hasAdvanced && giveUp?.()) return
    if (stall?.aborted) throw timeoutError(STALL_TIMEOUT_MS, pending)
    if (deadline.aborted) throw timeoutError(timeoutMs ?? DEFAULT_TIMEOUT_MS, pending)
    for (const { informer } of behind) informer.retryNow()
  }
}

interface Confirmation {
  state: 'pending' | 'done' | 'failed'
}

/**
 * Starts to check that the informers are up to date. The caller polls the result instead of awaiting it, because with
 * an external storage the check sends requests that may outlast the timeout.
 */
function confirm(informers: SharedInformers): Confirmation {
  const confirmation: Confirmation = { state: 'pending' }
  informers.caughtUp().then(
    () => (confirmation.state = 'done'),
    () => (confirmation.state = 'failed'),
  )
  return confirmation
}

function describeInformer({ informer: { resource, lastError } }: WatchProgress): string {
  const cause = lastError ? `last error: ${messageOf(lastError)}` : 'is its cache frozen or lagging?'
  return `the watch of ${resource.name} is behind (${cause})`
}

function timeoutError(ms: number, pending: readonly string[]): Error {
  const reasons = pending.length > 0 ? pending : ['objects keep changing, or the storage does not respond']
  return new Error(`Timed out after ${ms} ms waiting for the cluster to settle. Still busy:\n- ${reasons.join('\n- ')}`)
}
