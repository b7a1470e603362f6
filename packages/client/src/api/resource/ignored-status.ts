import { warnOnce } from '../../lib/warnings.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import { isEqualJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Collection } from './observe-listing.ts'

/** Warns if the server ignored a write's `status`, as it does for a resource that has a status subresource. */
export function warnOfIgnoredStatus(
  resource: Collection,
  before: KubeObject,
  wanted: KubeObject,
  after: KubeObject,
): void {
  const [previous, stored] = [statusOf(before), statusOf(after)]
  const isIgnored = ([key, value]: [string, unknown]): boolean => {
    if (value === undefined || value === null || isEqualJson(value, previous[key])) return false
    // Do not warn about an empty placeholder such as `conditions: []`, which the server omits.
    if (isEmpty(value) && isEmpty(stored[key])) return false
    // Do not compare objects exactly, because the server may add defaults. An object counts as ignored only if the
    // stored value is empty or unchanged.
    return typeof value === 'object'
      ? isEmpty(stored[key]) || isEqualJson(stored[key], previous[key])
      : value !== stored[key]
  }
  if (!Object.entries(statusOf(wanted)).some(isIgnored)) return
  const { client, apiVersion, name } = resource
  const message = `the server ignored the status of ${name} "${after.metadata?.name}"; write it with status.update(), status.patch() or status.apply()`
  warnOnce(client.session, 'ignored status', message, `${clusterKey(client)} ${apiVersion} ${name}`)
}

/** Returns the status that an object or patch sets. In a JSON patch, only `/status` and its direct children count. */
export function statusIn(body: unknown): unknown {
  if (!Array.isArray(body)) return (body as { status?: unknown } | undefined)?.status
  let status: unknown
  for (const operation of body) {
    const { op, path, value } = Object(operation) as { op?: string; path?: string; value?: unknown }
    const match = (op === 'add' || op === 'replace') && /^\/status(?:\/([^/~]+))?$/.exec(String(path))
    if (match) status = match[1] ? { ...(status as object), [match[1]]: value } : value
  }
  return status
}

function isEmpty(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return (value ?? '') === ''
  return !('toJSON' in value) && Object.values(value).every((member) => (member ?? '') === '')
}

function statusOf(object: KubeObject): Record<string, unknown> {
  const { status } = Object(object) as { status?: unknown }
  // A CRD's status can be a scalar.
  return typeof status === 'object' ? { ...status } : { status }
}
