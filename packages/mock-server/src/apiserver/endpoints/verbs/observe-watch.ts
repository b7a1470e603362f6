import { monotonicNow } from '@freshread/core/apiserver'
import type { WatchObserver } from '../../wire/watch-stream.ts'
import type { RequestScope } from '../../request/scope.ts'

/**
 * Records the metrics of a watch (`pkg/endpoints/handlers/watch.go`).
 *
 * @param began when the request started, in monotonic time
 */
export function observeWatch(scope: RequestScope, isWatchList: boolean, began: number): WatchObserver {
  const { host, namespace, name } = scope
  const { group, version, resource } = scope.resource
  const metrics = host.watchMetrics()
  const events = metrics.events({ group, version, resource })
  const sizes = metrics.eventSizes({ group, version, resource })
  return {
    sent(bytes) {
      events.inc()
      sizes.observe(bytes)
    },
    initialEventsEnd() {
      if (!isWatchList) return
      const level = name !== '' ? 'resource' : namespace !== '' ? 'namespace' : 'cluster'
      const duration = metrics.watchListDuration({ group, version, resource, scope: level })
      duration.observe((monotonicNow(host.clock) - began) / 1000)
    },
  }
}
