// The watches of `followLogs`. They outlast an outage, but fail the call if a permission or the resource is missing.
import type { ResourceClient, Selection } from '../../api/resource/resource-client.ts'
import { canOutlast } from '../../api/transport/failed-attempt.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isPermanent } from '../../retry/classify.ts'
import { StartUpGrace } from '../../retry/start-up.ts'
import { Informer, internalsOf } from '../../cache/informer.ts'
import { Waiters } from '../../cache/watch/waiters.ts'
import type { FollowContext } from './follow-context.ts'

/** The informer stops when the call ends. */
export function startInformer<T extends KubeObject>(
  context: FollowContext,
  resource: ResourceClient<T>,
  selection: Selection,
): Informer<T> {
  const informer = new Informer(resource, { ...selection, signal: context.signal })
  const { connection } = internalsOf(informer)
  const grace = new StartUpGrace(false)
  let onFailure = context.outageWarning()
  context.watches.push(connection)
  informer.on('connection', (state) => {
    if (state !== 'live') return
    grace.renew()
    onFailure = context.outageWarning()
  })
  // A brief outage is not reported as an error.
  informer.on('connect', () => canOutlast(connection.lastFailure) && grace.renew())
  informer.on('error', (error) => {
    if (context.shouldRetry(error, grace) || !isPermanent(error)) onFailure({ error })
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
