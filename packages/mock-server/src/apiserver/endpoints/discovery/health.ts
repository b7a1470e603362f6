import type { Counter, Gauge, MetricsRegistry } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import type { Query } from '../../wire/query.ts'

const STARTUP = [
  'start-apiserver-admission-initializer',
  'generic-apiserver-start-informers',
  'priority-and-fairness-config-consumer',
  'priority-and-fairness-filter',
  'storage-object-count-tracker-hook',
  'start-apiextensions-informers',
  'start-apiextensions-controllers',
  'crd-informer-synced',
  'start-system-namespaces-controller',
  'start-cluster-authentication-info-controller',
  'storage-readiness',
  'start-legacy-token-tracking-controller',
  'start-service-ip-repair-controllers',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
  'start-kubernetes-service-cidr-controller',
  'start-kube-aggregator-informers',
  'apiservice-status-local-available-controller',
  'apiservice-status-remote-available-controller',
  'apiservice-registration-controller',
  'apiservice-discovery-controller',
  'kube-apiserver-autoregistration',
  'autoregister-completion',
  'apiservice-openapi-controller',
  'apiservice-openapiv3-controller',
].map((name) => (name === 'autoregister-completion' ? name : `poststarthook/${name}`))

/** The names of each health endpoint's checks, in the order in which the response lists them. */
export type HealthChecks = Readonly<Record<string, readonly string[]>>

function checksWith(startup: readonly string[]): HealthChecks {
  const live = ['ping', 'log', 'loopback-serving-certificate', 'etcd', ...startup]
  return {
    healthz: live,
    livez: live,
    readyz: ['ping', 'log', 'etcd', 'etcd-readiness', 'informer-sync', ...startup, 'shutdown'],
  }
}

export const HEALTH_CHECKS: HealthChecks = checksWith(STARTUP)

/** The health checks when RBAC is enabled. They also include the post-start hook that creates the default roles. */
export const RBAC_HEALTH_CHECKS: HealthChecks = checksWith(
  STARTUP.flatMap((check) =>
    check === 'poststarthook/scheduling/bootstrap-system-priority-classes'
      ? ['poststarthook/rbac/bootstrap-roles', check]
      : [check],
  ),
)

/** Whether a path is exactly `/healthz`, `/livez` or `/readyz`. */
export function isHealthPath(path: string): boolean {
  return Object.hasOwn(HEALTH_CHECKS, path.slice(1))
}

/** Returns the reason that a check fails, or `undefined` if it passes. */
export type HealthProbe = (endpoint: string, check: string) => string | undefined

/** Whether a path is a health endpoint, or a path below one. */
export function isUnderHealthPath(path: string): boolean {
  const end = path.indexOf('/', 1)
  return Object.hasOwn(HEALTH_CHECKS, path.slice(1, end < 0 ? undefined : end))
}

/** The response of a health endpoint. */
export interface HealthReport {
  readonly status: number
  readonly text: string
}

/**
 * Serves `/healthz`, `/livez`, `/readyz` or the path of a single check, such as `/readyz/etcd`
 * (`pkg/server/healthz/healthz.go`). Returns `undefined` for any other path. Only the path of a single check reveals
 * why that check failed.
 */
export function checkHealth(
  path: string,
  query: Query,
  probe: HealthProbe,
  known: HealthChecks,
  metrics: MetricsRegistry,
): HealthReport | undefined {
  const [, endpoint = '', ...rest] = path.split('/')
  const checks = Object.hasOwn(known, endpoint) ? known[endpoint] : undefined
  if (!checks) return undefined
  const single = rest.join('/')
  if (rest.length > 0) {
    if (!checks.includes(single)) return undefined
    const reason = probe(endpoint, single)
    return reason === undefined
      ? { status: 200, text: 'ok' }
      : { status: 500, text: `internal server error: ${reason}\n` }
  }
  const excluded = new Set(query.get('exclude') ?? [])
  let failed = false
  let text = ''
  for (const check of checks) {
    if (excluded.delete(check)) text += `[+]${check} excluded: ok\n`
    else {
      const succeeded = probe(endpoint, check) === undefined
      observe(metrics, check, endpoint, succeeded)
      failed ||= !succeeded
      text += succeeded ? `[+]${check} ok\n` : `[-]${check} failed: reason withheld\n`
    }
  }
  if (excluded.size > 0) {
    const names = [...excluded].map(goQuote).join(',')
    text += `warn: some health checks cannot be excluded: no matches for ${names}\n`
  }
  if (failed) return { status: 500, text: `${text}${endpoint} check failed\n` }
  return { status: 200, text: query.has('verbose') ? `${text}${endpoint} check passed\n` : 'ok' }
}

/** Records a check's result (`component-base: metrics/prometheus/slis/metrics.go: ObserveHealthcheck`). */
function observe(metrics: MetricsRegistry, name: string, type: string, succeeded: boolean): void {
  const { last, total } = metrics.shared(checkMetrics)
  last.labels({ name, type }).set(succeeded ? 1 : 0)
  total.labels({ name, type, status: succeeded ? 'success' : 'error' }).inc()
}

function checkMetrics(metrics: MetricsRegistry): { readonly last: Gauge; readonly total: Counter } {
  return {
    last: metrics.gauge({
      name: 'kubernetes_healthcheck',
      help: 'Whether a check of the health succeeded last.',
      labelNames: ['name', 'type'],
      stability: 'STABLE',
    }),
    total: metrics.counter({
      name: 'kubernetes_healthchecks_total',
      help: 'Checks of the health, by how they ended.',
      labelNames: ['name', 'status', 'type'],
      stability: 'STABLE',
    }),
  }
}
