// The watches of `followLogs`. They outlast an outage, but fail the call if a permission or the resource is missing.
import type { ResourceClient, Selection } from '../../api/resource/resource-client.ts'
import { isTransientError } from '../../api/transport/retry/failed-attempt.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isPermanent } from '../../failures/classify.ts'
import { StartUpGrace } from '../../failures/start-up.ts'
import { Informer, internalsOf } from '../../cache/informer.ts'
import { Waiters } from '../../cache/watch/waiters.ts'
import type { FollowContext } from './follow-context.ts'

/** Starts an informer that stops when the `followLogs` call ends. */
export function startInformer<T extends KubeObject>(
  context: FollowContext,
  resource: ResourceClient<T>,
  selection: Selection,
): Informer<T> {
  const informer = new Informer(resource, { ...selection, signal: context.signal })
  internalsOf(informer).isInternal = true
  const { connection } = internalsOf(informer)
  const grace = new StartUpGrace(false)
  let onFailure = context.outageWarning()
  context.watches.push(connection)
  informer.on('connection', (state) => {
    if (state !== 'live') return
    grace.renew()
    onFailure = context.outageWarning()
  })
  // A restarting server can briefly return 403s, so renew the grace period for retrying them after each outage. Do this
  // on `connect`, because a short outage emits no `error` event.
  informer.on('connect', () => isTransientError(connection.lastFailure) && grace.renew())
  informer.on('error', (error) => {
    if (context.shouldRetry(error, grace) || !isPermanent(error)) onFailure({ error })
    else context.fail(error)
  })
  return informer.start()
}

/**
 * Waits until `isMet` returns true, and returns the object at that moment. If the object has been deleted or replaced,
 * `isMet` receives `undefined`.
 */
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
