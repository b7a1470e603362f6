import type { KubeClient } from '../../api/kube-client.ts'
import { requestBody } from '../../lib/request-body.ts'
import { type Rules, describeValue, ofType, validateOptions } from '../../lib/validate.ts'
import { chunksOf } from '../../protocol/json-lines.ts'
import type { NodeRequest, NodeResponse } from '../middleware/token-middleware.ts'
import { Allowlist } from './allowlist.ts'
import { forward } from './forward.ts'
import { type IncomingRequest, type OutgoingResponse, bodyOf, toFetchRequest, writeResponse } from './node-host.ts'
import { Refusal } from './refusal.ts'
import { checkMethod, checkSameOrigin, readBody } from './request-guards.ts'

type ProxyOptions = Parameters<typeof createKubeProxy>[0]

const RULES: Rules<ProxyOptions> = {
  client: ofType('function'),
  resources: {
    expected: 'an array of resource names that is not empty, such as ["pods", "deployments.apps"]',
    test: (value) => Array.isArray(value) && value.length > 0 && value.every((entry) => typeof entry === 'string'),
  },
  pathPrefix: {
    expected: 'an escaped path such as "/kube"',
    test: (value) => typeof value === 'string' && /^(\/(?!\.\.?(\/|$))[\w.~%@:+-]+)*\/?$/.test(value),
  },
}

/**
 * Returns a request handler through which a page can use `KubeClient`, `KubeCache` and the hooks without cluster
 * credentials. It works as a fetch-style handler, and as middleware for Express or `node:http`.
 *
 * @example
 * ```ts
 * const proxy = createKubeProxy({
 *   pathPrefix: '/kube',
 *   resources: ['pods', 'pods/log', 'deployments.apps'],
 *   async client(request) {
 *     const user = await signedInUser(request)
 *     // The prefix keeps out names such as system:kube-scheduler.
 *     return user && kube.with({ impersonate: { user: `shop:${user.name}` } })
 *   },
 * })
 * ```
 * @remarks
 * A client that sends through axios follows redirects as the axios instance does, so set `maxRedirects: 0` on it.
 *
 * @throws TypeError for a missing or invalid option
 * @see `docs/client/proxy.md`
 */
export function createKubeProxy(options: {
  /**
   * Returns the client of the signed-in user, or `undefined` for a 401. It must not read the body. Under Express or
   * `node:http`, `nodeRequest` is the host's own request, with whatever earlier middleware has added to it.
   *
   * If it throws, the error goes to your web framework. Plain `node:http` has no error handler, so the proxy logs the
   * error and responds with 500.
   *
   * The API server authorizes each request as the user's. Of the page's headers, the proxy forwards only `Accept` and
   * `Content-Type`. It returns the API server's status, body, `Retry-After` and warnings, so the page's session can pin
   * and retry as usual. It reads watches and logs only as fast as the page does, and ends them when the page disconnects.
   * Forwarded requests bypass your server's own session, and nothing is cached.
   */
  client(request: Request, nodeRequest?: NodeRequest): KubeClient | undefined | Promise<KubeClient | undefined>
  /**
   * The resources to serve, as `plural[.group][/subresource]`. A resource does not include its subresources.
   *
   * The proxy's own errors are Kubernetes `Status` objects, so the page receives a `KubeError`:
   *
   * - 400: the request is for a WebSocket.
   * - 400: a path segment is empty, `.` or `..`, or decodes to a slash, a backslash, `%` or a control character. If a
   *   fetch-style server resolves `.` and `..` first, the proxy checks the resolved path.
   * - 403: the resource is not in `resources`, or the path is not a resource. Discovery of the listed API groups is
   *   allowed.
   * - 403: a write comes from another origin, even a sibling subdomain.
   * - 405: the method is not GET, POST, PUT, PATCH or DELETE.
   * - 413: the body is larger than 3 MiB, which is the API server's own limit.
   * - 502: the API server redirects, or cannot be reached. The page does not learn the cause, which goes to the `warn`
   *   option of the user's session.
   *
   * To recognize a write from another origin, the proxy reads the header `Sec-Fetch-Site`. Browsers omit that header over
   * plain HTTP, and the proxy then requires `Origin` to match `Host`. A request with neither `Sec-Fetch-Site` nor
   * `Origin` does not come from a page, so the proxy accepts it.
   */
  readonly resources: readonly string[]
  /**
   * The path at which the page reaches the proxy. Default: the root, or Express's mount path.
   *
   * Under Express, requests outside `pathPrefix` go to the next handler. The proxy accepts a body that `express.json()`
   * has already parsed, but the parser's size limit then applies, and integers above 2^53 are rounded.
   */
  readonly pathPrefix?: string | undefined
}): {
  (request: NodeRequest, response: NodeResponse, next?: (error?: unknown) => void): void
  (request: Request): Promise<Response>
} {
  const { client: clientFor, resources, pathPrefix } = validateOptions('createKubeProxy', options, RULES)
  if (!clientFor || !resources) {
    throw new TypeError('createKubeProxy: the options "client" and "resources" are required')
  }
  const allowlist = new Allowlist(resources)
  const prefix = pathPrefix?.replace(/\/$/, '') ?? ''

  /** @param target the path and query as they were sent */
  async function serve(request: Request, target: string, nodeRequest?: IncomingRequest): Promise<Response> {
    const { method, headers } = request
    const [, path = '', query = ''] = /^([^?#]*)([^#]*)/.exec(target.slice(prefix.length))!
    const upstreamPath = allowlist.resolve(method, path)
    if (method !== 'GET') checkSameOrigin(request)
    const client = await clientFor(request, nodeRequest)
    if (!client) throw new Refusal(401, 'Sign in to use the Kubernetes API')
    const stream = requestBody(request)
    const chunks = nodeRequest ? bodyOf(nodeRequest) : stream && chunksOf(stream)
    const body = method !== 'GET' && chunks ? await readBody(headers, chunks as AsyncIterable<Uint8Array>) : undefined
    return forward(client, request, upstreamPath + query, body)
  }

  function check(method: string, target: string, upgrade: unknown): void {
    if (!target.startsWith(`${prefix}/`)) {
      throw new Refusal(404, `The path ${describeValue(target)} does not start with the proxy's "pathPrefix"`)
    }
    checkMethod(method, upgrade)
  }

  async function handleFetch(request: Request): Promise<Response> {
    const { pathname, search } = new URL(request.url)
    check(request.method, pathname + search, request.headers.get('upgrade'))
    return serve(request, pathname + search)
  }

  async function handleNode(request: IncomingRequest, response: OutgoingResponse, target: string): Promise<Response> {
    // Check before `toFetchRequest`, because the `Request` constructor throws for some methods and targets.
    check(request.method ?? '', target, request.headers['upgrade'])
    return serve(toFetchRequest(request, response), target, request)
  }

  function proxy(request: Request | IncomingRequest, response?: OutgoingResponse, next?: (error?: unknown) => void) {
    // Test for `writeHead`, because fetch-style servers may pass their own context as the second argument.
    if (typeof response?.writeHead !== 'function') return handleFetch(request as Request).catch(reportRefusal)
    const incoming = request as IncomingRequest
    const target = (pathPrefix === undefined ? incoming.url : (incoming.originalUrl ?? incoming.url)) ?? ''
    if (next && !target.startsWith(`${prefix}/`)) return next()
    return handleNode(incoming, response, target)
      .catch(reportRefusal)
      .then((result) => writeResponse(result, response), next ?? ((error) => failRequest(error, response)))
      .finally(() => incoming.resume())
  }

  return proxy as ReturnType<typeof createKubeProxy>
}

/** Turns a `Refusal` into a response. Rethrows the application's errors for the web framework to handle. */
function reportRefusal(error: unknown): Response {
  if (error instanceof Refusal) return error.toResponse()
  throw error
}

/** Responds with 500 under plain `node:http`, which has no error handler. A rejection would end the process. */
function failRequest(error: unknown, response: OutgoingResponse): Promise<void> {
  console.error('createKubeProxy: the "client" function failed.', error)
  return writeResponse(new Refusal(500, "The proxy failed; see your server's log").toResponse(), response)
}
