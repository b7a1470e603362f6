/**
 * Reports requests, caches and controllers to OpenTelemetry.
 *
 * Start with {@link attachOpenTelemetry} for a session's requests. {@link attachCacheMetrics} and
 * {@link attachControllerMetrics} add the metrics of a cache and a controller.
 *
 * @see [Observability](../../../docs/client/observability.md#opentelemetry)
 *
 * @module
 */

export { attachOpenTelemetry } from './integrations/opentelemetry/opentelemetry.ts'
export type { OpenTelemetryOptions } from './integrations/opentelemetry/opentelemetry.ts'
export { attachControllerMetrics } from './integrations/opentelemetry/opentelemetry-controller.ts'
export { attachCacheMetrics } from './integrations/opentelemetry/opentelemetry-cache.ts'
