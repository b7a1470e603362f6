// Reads and watches that outlast an outage, but fail the call if a permission or the object is missing.
import type { ResourceClient, Selection } from '../../api/resource/resource-client.ts'
import { OutagePolicy } from '../../api/transport/outage-policy.ts'
import { retryAfter } from '../../api/transport/transient-errors.ts'
import { monotonicNow } from '../../lib/clock.ts'
import { messageOf } from '../../lib/platform.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { retryWithBackoff } from '../../retry/with-backoff.ts'
import { Informer } from '../informer.ts'
import { Waiters } from '../watch/waiters.ts'
import { isPermanent } from '../watch/watch-status.ts'
import type { FollowContext } from './follow-context.ts'

const FIRST_RETRY_MS = 100
/** Longer than a normal restart of the server. */
const WARN_AFTER_MS = 60_000

export async function outlast<T>(context: FollowContext, read: () => Promise<T>): Promise<T> {
  const { clock, signal } = context
  const outages = new OutagePolicy(clock)
  const report = failureReporter(context)
  const delayAfter = (error: unknown, backoffMs: number): number | undefined => {
    if (!outages.shouldRetry(error)) return undefined
    report(error)
    return Math.max(backoffMs, retryAfter(error, clock.now()) ?? 0)
  }
  const result = await retryWithBackoff(read, { clock, signal, initialMs: FIRST_RETRY_MS, delayAfter })
  context.lastError = undefined
  return result
}

/** The informer stops when the call ends. */
export function startInformer<T extends KubeObject>(
  context: FollowContext,
  resource: ResourceClient<T>,
  selection: Selection,
): Informer<T> {
  const informer = new Informer(resource, { ...selection, signal: context.signal })
  const outages = new OutagePolicy(context.clock)
  let report = failureReporter(context)
  informer.on('connection', (state) => {
    if (state !== 'live') return
    outages.recordAttempt()
    report = failureReporter(context)
    context.lastError = undefined
  })
  informer.on('error', (error) => {
    if (outages.shouldRetry(error) || !isPermanent(error)) report(error)
    else context.fail(error)
  })
  return informer.start()
}

/** Returns the first state of an object that `isMet` accepts. It is `undefined` once the object is deleted or replaced. */
export async function untilObject(
  { clock, signal }: FollowContext,
  informer: Informer,
  { metadata }: KubeObject,
  isMet: (current: KubeObject | undefined) => boolean,
): Promise<KubeObject | undefined> {
  const waiters = new Waiters(clock)
  let met: { readonly object: KubeObject | undefined } | undefined
  const check = (): boolean => {
    const object = informer.store.list().find((each) => each.metadata?.uid === metadata?.uid)
    if (isMet(object)) met ??= { object }
    return met !== undefined
  }
  for (const event of ['add', 'update', 'delete'] as const) informer.on(event, () => waiters.notify())
  await waiters.until(check, signal)
  return met?.object
}

/** Returns a function that records the failures of one outage, and warns once if it lasts. */
function failureReporter(context: FollowContext): (error: unknown) => void {
  let warnAt: number | undefined
  return (error) => {
    const now = monotonicNow(context.clock)
    context.lastError = error
    warnAt ??= now + WARN_AFTER_MS
    if (now < warnAt) return
    warnAt = Infinity
    context.warn(`cannot read from the API server, and keeps retrying: ${messageOf(error)}`)
  }
}
