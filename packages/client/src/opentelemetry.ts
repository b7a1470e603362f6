export { attachOpenTelemetry } from './integrations/opentelemetry.ts'
export type { OpenTelemetryOptions } from './integrations/opentelemetry.ts'
export { attachControllerMetrics } from './integrations/opentelemetry-controller.ts'
export { attachCacheMetrics } from './integrations/opentelemetry-cache.ts'
