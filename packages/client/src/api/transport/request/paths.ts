import { describeValue, isRecord } from '../../../lib/validate.ts'
import type { KubeRequest } from '../kube-request.ts'
import { REQUEST_ARGUMENTS, RESOURCE_ARGUMENTS, nameRemedy, slashRemedy } from '../../explain/arguments.ts'
import { withRemedy } from '../../explain/remedy.ts'

/**
 * Validates a path segment as client-go does, and escapes it. Escaping alone is not enough: URL parsers resolve `%2e%2e`,
 * and the server decodes `%2F` before routing.
 */
export function pathSegment(label: string, value: unknown): string {
  if (typeof value !== 'string' || !value || !value.isWellFormed()) {
    const problem = isRecord(value)
      ? ': expected a string, got an object'
      : ` ${describeValue(value)}: expected a non-empty, well-formed string`
    const error = new TypeError(`Invalid ${label}${problem}`)
    throw withRemedy(error, label === 'name' ? nameRemedy(value) : undefined)
  }
  if (value === '.' || value === '..' || /[/%]/.test(value)) {
    const problem = `Invalid ${label} ${describeValue(value)}: it may not be "." or "..", or contain "/" or "%"`
    throw withRemedy(new TypeError(problem), slashRemedy(label, value))
  }
  return encodeURIComponent(value)
}

/** Returns the path of an API version, such as `/api/v1` or `/apis/apps/v1`. */
export function apiVersionPath(apiVersion: string): string {
  if (!/^([^/]+\/[^/]+|v\d+)$/.test(apiVersion)) {
    const given = typeof apiVersion === 'string' ? `'${apiVersion}'` : describeValue(apiVersion)
    throw new TypeError(`apiVersion: must be like v1 or apps/v1, got ${given}. ${RESOURCE_ARGUMENTS}`)
  }
  const segments = apiVersion.split('/').map((segment) => pathSegment('apiVersion', segment))
  return `/${segments.length > 1 ? 'apis' : 'api'}/${segments.join('/')}`
}

interface Resource {
  readonly apiVersion: string
  /** The plural name. */
  readonly name: string
}

export function collectionPath({ apiVersion, name }: Resource, namespace: string): string {
  const scope = namespace ? `/namespaces/${pathSegment('namespace', namespace)}` : ''
  return `${apiVersionPath(apiVersion)}${scope}/${pathSegment('resource', name)}`
}

export function objectPath(resource: Resource, namespace: string, name: string): string {
  if (!name) throw new TypeError(`name: must be the name of an object, got ${describeValue(name)}`)
  return `${collectionPath(resource, namespace)}/${pathSegment('name', name)}`
}

/**
 * Returns a path, which may have a query, with its leading slash. Without that, it would extend the host name.
 *
 * @throws TypeError if a URL parser or a gateway could resolve it to a place outside the client's `baseURL`
 */
export function checkedPath(given: string): string {
  const path = given.startsWith('/') ? given : `/${given}`
  // URL parsers drop tabs and newlines, and read a backslash as a slash. A gateway may decode a slash before it routes.
  const hasDotSegment = /^[^?]*[/\\](\.|%2e){1,2}([/\\?#]|[\0- ]*$)/i.test(path)
  const hasEncodedParent = /^[^?]*([/\\]|%2f|%5c)(\.|%2e){2}([/\\?#]|%2f|%5c|[\0- ]*$)/i.test(path)
  if (!hasDotSegment && !hasEncodedParent && !/[\t\n\r]/.test(path)) return path
  const shown = describeValue(path.split('?', 1)[0])
  throw new TypeError(`Invalid path ${shown}: it may not contain a "." or ".." segment, a tab or a line break`)
}

/** The path and query string. Empty parameters are omitted. */
export function requestTarget({ path: given, query = {} }: KubeRequest): string {
  if (typeof given !== 'string') throw new TypeError(`The request has no path. ${REQUEST_ARGUMENTS}`)
  const path = checkedPath(given)
  const search = new URLSearchParams()
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined && value !== '') search.append(name, String(value))
  }
  const text = search.toString()
  return text ? `${path}${path.includes('?') ? '&' : '?'}${text}` : path
}
