import { type BatchObservableCallback, metrics } from '@opentelemetry/api'
import { KubeError } from '../../api/kube-error.ts'
import type { Controller } from '../../controller/controller.ts'
import type { ReconcileOutcome } from '../../controller/events.ts'
import { describeValue, validateOptions, withMethods } from '../../lib/validate.ts'
import { claimName } from './controller-names.ts'
import { DURATION_BUCKETS, type OpenTelemetryOptions, SCOPE } from './opentelemetry.ts'
import { errorType } from '../redact.ts'

/**
 * Records a controller's queue depth, active workers, reconcile durations and errors.
 *
 * The metrics are `queue.depth`, `workers.active`, `reconcile.duration` and `reconcile.errors`, each with the prefix
 * `freshread.controller.`. Their attribute `freshread.controller` is the controller's `name`, which defaults to that
 * of its resource. Two controllers with the same name cause a warning, because one hides the other's gauges.
 *
 * @returns a function that stops recording
 * @example
 * ```ts
 * attachControllerMetrics(controller, { meterProvider })
 * await controller.run({ signal })
 * ```
 */
export function attachControllerMetrics(
  controller: Controller,
  options?: Pick<OpenTelemetryOptions, 'meterProvider'>,
): () => void {
  if (typeof controller?.inspect !== 'function') {
    throw new TypeError(`attachControllerMetrics: expected a Controller, got ${describeValue(controller)}`)
  }
  const { meterProvider = metrics } = validateOptions('attachControllerMetrics', options, {
    meterProvider: withMethods('getMeter'),
  })
  const meter = meterProvider.getMeter(SCOPE)
  const depth = meter.createObservableGauge('freshread.controller.queue.depth', {
    unit: '{key}',
    description: 'Keys that wait for a worker.',
  })
  const workers = meter.createObservableGauge('freshread.controller.workers.active', {
    unit: '{worker}',
    description: 'Workers that hold a key.',
  })
  const durations = meter.createHistogram('freshread.controller.reconcile.duration', {
    unit: 's',
    advice: { explicitBucketBoundaries: [...DURATION_BUCKETS, 30, 60] },
    description: 'Duration of reconciles.',
  })
  const errors = meter.createCounter('freshread.controller.reconcile.errors', {
    unit: '{error}',
    description: 'Reconciles that failed.',
  })

  const attributes = { 'freshread.controller': controller.inspect().name }
  const observe: BatchObservableCallback = (result) => {
    const { queueDepth, activeWorkers } = controller.inspect()
    result.observe(depth, queueDepth, attributes)
    result.observe(workers, activeWorkers, attributes)
  }
  const record = ({ durationMs, failures, error }: ReconcileOutcome): void => {
    durations.record(durationMs / 1000, attributes)
    if (failures === 0) return
    errors.add(1, { ...attributes, 'error.type': error instanceof KubeError ? String(error.code) : errorType(error) })
  }
  const freeName = claimName(meter, controller)
  meter.addBatchObservableCallback(observe, [depth, workers])
  controller.on('finished', record)
  return () => {
    freeName()
    meter.removeBatchObservableCallback(observe, [depth, workers])
    controller.off('finished', record)
  }
}
