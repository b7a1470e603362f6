import { fieldsOf } from '../../lib/thrown.ts'
import { parseRequest } from '../../protocol/request-path.ts'

/** axios ignores its `baseURL` for such a URL, unless `allowAbsoluteUrls` is false. */
const ABSOLUTE_URL = /^([a-z][a-z\d+.-]*:)?\/\//i

/**
 * Identifies the Kubernetes object of a failed request by its full URL, if the error comes from this package or from
 * axios. The object's API versions and subresources have the same key, because they share its resourceVersion.
 */
export function conflictingObject(error: unknown): string | undefined {
  const { config, request } = fieldsOf(error)
  const { url = '', baseURL, allowAbsoluteUrls } = fieldsOf(config ?? request)
  if (typeof url !== 'string') return undefined
  const usesBase = typeof baseURL === 'string' && (allowAbsoluteUrls === false || !ABSOLUTE_URL.test(url))
  const info = parseRequest('PUT', usesBase ? `${baseURL.replace(/\/$/, '')}/${url.replace(/^\//, '')}` : url)
  return info?.name ? JSON.stringify([info.server, info.group, info.resource, info.namespace, info.name]) : undefined
}
