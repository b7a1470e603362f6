import { monotonicNow } from '@freshread/core/apiserver'
import type { Clock } from '@freshread/core'
import type { RequestMetricLabels, RequestMetrics } from '@freshread/core/apiserver'
import type { OpenStreams } from '../endpoints/open-streams.ts'
import { isHealthPath } from '../endpoints/discovery/health.ts'
import type { ResourceRegistry } from '../resources/registry.ts'
import type { KubeRequest, KubeResponse } from '../wire/message.ts'
import type { Query } from '../wire/query.ts'
import type { RequestInfo } from '../wire/request-info.ts'

const CONNECT_SUBRESOURCES: ReadonlySet<string> = new Set(['log', 'exec', 'portforward', 'attach', 'proxy'])

const METHODS: ReadonlySet<string> = new Set(['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE'])

/**
 * Returns the labels of a request's metrics (`pkg/endpoints/metrics/metrics.go`), or `undefined` if it is not measured.
 * Requests for unknown resources are not measured, because clients could otherwise create label values without limit.
 */
export function requestMetricLabels(
  request: KubeRequest,
  info: RequestInfo,
  registry: ResourceRegistry,
): RequestMetricLabels | undefined {
  if (!info.isResourceRequest) {
    if (!isHealthPath(info.path)) return undefined
    const none = { group: '', version: '', resource: '', scope: '', component: '' } as const
    return { ...none, verb: 'GET', subresource: info.path }
  }
  const { apiGroup: group, apiVersion: version, resource, subresource } = info
  const served = registry.find(group, version, resource)
  if (served === undefined || !METHODS.has(request.method)) return undefined
  if (subresource !== '' && !served.subresources.has(subresource)) return undefined
  const scope = scopeOf(info)
  return { verb: verbOf(request, info, scope), group, version, resource, subresource, scope, component: 'apiserver' }
}

function scopeOf({ name, namespace, verb }: RequestInfo): 'resource' | 'namespace' | 'cluster' {
  if (name !== '' || verb === 'create') return 'resource'
  return namespace === '' ? 'cluster' : 'namespace'
}

function verbOf({ method, headers }: KubeRequest, { verb, subresource }: RequestInfo, scope: string): string {
  if (CONNECT_SUBRESOURCES.has(subresource)) return 'CONNECT'
  if (verb === 'watch') return 'WATCH'
  if (method === 'GET' || method === 'HEAD') return scope === 'resource' ? 'GET' : 'LIST'
  return method === 'PATCH' && headers['content-type'] === 'application/apply-patch+yaml' ? 'APPLY' : method
}

/** The `dry_run` label of a request's metrics (`cleanDryRun`). */
export function dryRunLabel(query: Query): string {
  const values = query.get('dryRun')
  if (values === undefined) return ''
  return values.every((value) => value === 'All') ? 'All' : 'invalid'
}

/** The dependencies of {@link recordRequest}. */
export interface RequestMeasure {
  readonly clock: Clock
  readonly streams: OpenStreams
  readonly metrics: RequestMetrics
}

/**
 * Records the metrics of a request. A watch is recorded when it ends, and any other request immediately.
 *
 * @param began when the request started, in monotonic time
 */
export function recordRequest(
  { clock, streams, metrics }: RequestMeasure,
  labels: RequestMetricLabels,
  { dryRun, began, response }: { readonly dryRun: string; readonly began: number; readonly response: KubeResponse },
): void {
  const answered = (): void =>
    metrics.answered(labels, { dryRun, code: response.status, seconds: (monotonicNow(clock) - began) / 1000 })
  const { body } = response
  if (response.isWatch !== true || body === undefined || ArrayBuffer.isView(body)) return answered()
  const open = metrics.longRunning(labels)
  open.add(1)
  const end = (): void => {
    open.add(-1)
    answered()
  }
  // `streams` does not track a response that fault injection created, so `whenOver` returns false for it. Such a response
  // ends immediately, so record the request now.
  if (!streams.whenOver(body, end)) end()
}
