import { metrics } from '@opentelemetry/api'
import { addressOfCollection } from '../../api/resource/observe-listing.ts'
import type { KubeCache } from '../../cache/views/kube-cache.ts'
import { type ReadOutcome, findMonitor } from '../../cache/views/read-monitor.ts'
import { describeValue, validateOptions, withMethods } from '../../lib/validate.ts'
import { DURATION_BUCKETS, type OpenTelemetryOptions, SCOPE } from './opentelemetry.ts'

/**
 * Records a cache's reads in the counter `freshread.cache.reads`, and their waits for the watch in the histogram
 * `freshread.cache.wait.duration`. Both have `freshread.resource` and `freshread.outcome`, which is a key of
 * `cache.stats()`. A read from the server also has the `freshread.reason` of its `fallback` event.
 *
 * @returns a function that stops recording
 * @example
 * ```ts
 * attachCacheMetrics(cache, { meterProvider })
 * ```
 */
export function attachCacheMetrics(
  cache: KubeCache,
  options?: Pick<OpenTelemetryOptions, 'meterProvider'>,
): () => void {
  const monitor = findMonitor(cache)
  if (!monitor) throw new TypeError(`attachCacheMetrics: expected a KubeCache, got ${describeValue(cache)}`)
  const { meterProvider = metrics } = validateOptions('attachCacheMetrics', options, {
    meterProvider: withMethods('getMeter'),
  })
  const meter = meterProvider.getMeter(SCOPE)
  const reads = meter.createCounter('freshread.cache.reads', { unit: '{read}', description: 'Reads from views.' })
  const waits = meter.createHistogram('freshread.cache.wait.duration', {
    unit: 's',
    advice: { explicitBucketBoundaries: DURATION_BUCKETS },
    description: 'Time that reads from views waited for a watch.',
  })
  const record = ({ view, outcome, reason, waitedMs }: ReadOutcome): void => {
    const attributes = {
      'freshread.resource': addressOfCollection(view.resource).resource,
      'freshread.outcome': outcome,
      ...(reason && { 'freshread.reason': reason }),
    }
    reads.add(1, attributes)
    waits.record(waitedMs / 1000, attributes)
  }
  monitor.listeners.add(record)
  return () => void monitor.listeners.delete(record)
}
