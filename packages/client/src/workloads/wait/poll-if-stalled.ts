import { retryOperation } from '../../api/transport/retry/retry-operation.ts'
import { collectionPath } from '../../api/transport/request/paths.ts'
import { type Informer, internalsOf } from '../../cache/informer.ts'
import { startWatchdog } from '../../lib/clock.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import { isOlder } from '../../protocol/resource-version.ts'

const POLL_INTERVAL_MS = 5000

/**
 * Lists an informer's selection while its watch owes data. A proxy that buffers responses withholds the headers, and
 * later passes on full buffers, which end within an event. Behind one that drops bookmarks, a WatchList never finishes.
 * The watch stays open nevertheless, because the server may only have queued it.
 *
 * - A watch that is quiet between two events causes no list, because healthy watches are quiet too. A buffer that ends
 *   exactly there goes unnoticed. With gzip, so does one that ends before any text of the next event can be decoded.
 * - Polling does not help a wait of five seconds or less, and can miss a state that lasts less than that.
 * - Callers leave the deletion of a Job or a rollout's workload to the watch, which may still deliver a success.
 * - Polling ends if a list fails with an error that is not retried, such as a 403 or a 500.
 *
 * @param onError receives the error that `onList` throws
 * @param needsOrder lists only while the WatchList lacks its bookmark. A silent watch may yet deliver older states
 */
export function pollIfStalled<T extends KubeObject>(
  informer: Informer<T>,
  onList: (list: KubeList<T>) => void,
  onError: (error: Error) => void,
  needsOrder = false,
): void {
  const { resource, selection, store } = informer
  const { client, namespace } = resource
  internalsOf(informer).onPending = (lacksBookmark) => {
    const ended = new AbortController()
    const { signal } = ended
    const mayPoll = (): boolean => !needsOrder || lacksBookmark()
    const schedule = (): (() => void) =>
      startWatchdog(client.session.options.clock, () => void poll().catch(onError), POLL_INTERVAL_MS)
    const poll = async (): Promise<void> => {
      if (!mayPoll()) return void (cancel = schedule())
      const operation = { path: collectionPath(resource, namespace), signal, forMs: Infinity }
      const list = await retryOperation(client, operation, (call) =>
        resource.list({ ...selection, ...call, consistent: true }).all(),
      ).catch(() => undefined)
      // A failure ends only the polling, because a role without `list` can still finish the WatchList.
      if (!list || signal.aborted) return
      cancel = schedule()
      if (mayPoll() && !isOlder(list.metadata.resourceVersion, store.resourceVersion)) onList(list)
    }
    let cancel = schedule()
    return () => {
      cancel()
      ended.abort()
    }
  }
}
