import { describeValue } from '../../lib/validate.ts'
import { Refusal } from './refusal.ts'

const ENTRY = /^(?<resource>[a-z0-9-]+)(?:\.(?<group>[a-z0-9.-]+))?(?:\/(?<subresource>[a-z0-9-]+))?$/
/** Subresources that the proxy refuses, because they connect to another host or need a WebSocket. */
const TUNNELS: ReadonlySet<string> = new Set(['proxy', 'exec', 'attach', 'portforward'])
/**
 * Refused as resource names, because kube-apiserver reads them as verbs and takes the resource from the rest of the
 * path.
 */
const PATH_VERBS: ReadonlySet<string> = new Set(['watch', 'proxy'])

/** The resources that a proxy serves. */
export class Allowlist {
  readonly #entries = new Set<string>()
  readonly #groups = new Set<string>()

  /** @throws TypeError for an invalid entry */
  constructor(resources: readonly string[]) {
    for (const entry of resources) {
      const { resource, group = '', subresource = '' } = ENTRY.exec(entry)?.groups ?? {}
      if (!resource || PATH_VERBS.has(resource)) {
        throw new TypeError(
          `createKubeProxy: invalid resource ${describeValue(entry)}; use a plural such as "pods", "pods/log", "deployments.apps" or "deployments.apps/scale"`,
        )
      }
      if (TUNNELS.has(subresource)) {
        throw new TypeError(
          `createKubeProxy: cannot serve ${describeValue(entry)}, which opens a connection to another host; call it from your server instead`,
        )
      }
      this.#entries.add(entryOf(resource, group, subresource))
      this.#groups.add(group)
    }
  }

  /**
   * Checks a path against the allowlist, and returns the path to forward. The result is rebuilt from the checked
   * segments, so that no later parser can read it differently. This does not use `parseRequest`, which accepts any
   * prefix and suffix.
   *
   * @throws Refusal unless the path is an allowed resource, or the discovery document of its group
   */
  resolve(method: string, path: string): string {
    const segments = path.slice(1).split('/').map(decodeSegment)
    const [root, ...afterRoot] = segments
    const group = root === 'apis' ? afterRoot.shift() : ''
    const [version, ...rest] = afterRoot
    const isInNamespace = rest[0] === 'namespaces' && rest.length > 2 && !['status', 'finalize'].includes(rest[2]!)
    const [resource, , subresource = '', ...excess] = isInNamespace ? rest.slice(2) : rest
    if ((root !== 'api' && root !== 'apis') || !version || excess.length > 0 || resource?.includes('.')) {
      throw new Refusal(403, `The proxy serves only Kubernetes resources, not ${describeValue(path)}`)
    }
    const isAllowed = resource
      ? this.#entries.has(entryOf(resource, group!, subresource))
      : method === 'GET' && this.#groups.has(group!)
    if (!isAllowed) {
      const wanted = describeValue(resource ? entryOf(resource, group!, subresource) : path)
      throw new Refusal(403, `The proxy does not serve ${wanted}; see the "resources" option of createKubeProxy()`)
    }
    return `/${segments.map(encodeURIComponent).join('/')}`
  }
}

function entryOf(resource: string, group: string, subresource: string): string {
  return `${resource}${group && `.${group}`}${subresource && `/${subresource}`}`
}

function decodeSegment(encoded: string): string {
  try {
    const segment = decodeURIComponent(encoded)
    if (!/^\.{0,2}$|[/\\%\p{Cc}\p{Cs}]/u.test(segment)) return segment
  } catch {
    // An invalid escape sequence is reported below.
  }
  throw new Refusal(
    400,
    `Invalid path segment ${describeValue(encoded)}: it may not be empty, "." or "..", or contain a slash, "%" or a control character`,
  )
}
