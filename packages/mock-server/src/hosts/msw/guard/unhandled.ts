import { isErrorNamed, toError } from '@freshread/core/apiserver'
import type { SharedOptions } from 'msw'
// With an old msw, a named import would throw on load, before `kubeHandlers()` could name the required version.
import * as msw from 'msw'
import { printWarning } from '../../../lib/terminal.ts'
import { toHttpUrl } from '../../websocket.ts'
import { BlockedError } from './blocked-error.ts'
import { isClusterPath, isClusterSocket, isObjectPath } from '../match.ts'
import { bypassedSockets, failSocket, isRealWebSocket, type SocketConnection } from './websocket-guard.ts'
import { withoutQuery } from '../../without-query.ts'

type Verdict = 'bypass' | 'error' | void

/**
 * The policy for unhandled requests. A function returns `error` to fail the request. Any other result lets the request
 * through.
 */
export type UnhandledRequest = 'bypass' | 'error' | ((request: Request) => Verdict | Promise<Verdict>)

/**
 * The type of msw 3's `onUnhandledFrame` option. The `keyof` intersection lets it compile with msw 2, which lacks the
 * option.
 */
type UnhandledFrame = NonNullable<SharedOptions[keyof SharedOptions & 'onUnhandledFrame']>

/** MSW's wrapper around a request or a WebSocket connection. */
export type Frame = Parameters<Exclude<UnhandledFrame, string>>[0]['frame']

/** The options that set the policy for unhandled requests. msw 2 and msw 3 use different names, and both are accepted. */
export interface UnhandledOptions {
  /**
   * The policy for unhandled requests: `bypass` (default) sends them to the network, `error` fails
   * them, and a function decides for each.
   *
   * Unlike in msw 2, the function receives no `print` argument. To log requests, use `onUnhandledFrame`.
   *
   * In a page, `error` still allows a GET or HEAD of a file, such as a script or `en.json`, unless the path names a
   * Kubernetes object. The policy applies to a page's WebSocket only if the socket's path is that of a Kubernetes
   * resource.
   */
  readonly onUnhandledRequest?: UnhandledRequest
  /**
   * msw 3's name for `onUnhandledRequest`. A function receives `{ frame, defaults }` for each unhandled request, and
   * `defaults.error()` fails that request. This option also accepts `warn`, which logs each unhandled request.
   */
  readonly onUnhandledFrame?: UnhandledFrame
}

/**
 * Applies the user's policy to an unhandled request. Resolves to true if the user's function returned `bypass`, which
 * also exempts the request from `blockRealClusters()`.
 *
 * @param isInPage whether the request comes from a page, which must be able to load its own files
 * @throws TypeError if the request must not reach the network
 */
export type UnhandledPolicy = (request: Request, frame: Frame, isInPage?: boolean) => Promise<boolean>

/**
 * Builds the policy from the user's options. Returns undefined if unhandled requests simply go to the network.
 *
 * @throws TypeError if an option is invalid
 */
export function unhandledPolicy(caller: string, options: UnhandledOptions): UnhandledPolicy | undefined {
  const { onUnhandledRequest: forRequest, onUnhandledFrame: forFrame } = options
  const name = forFrame === undefined ? 'onUnhandledRequest' : 'onUnhandledFrame'
  if (forRequest !== undefined && forFrame !== undefined && forRequest !== forFrame) {
    throw new TypeError(`${caller}: options onUnhandledRequest and onUnhandledFrame differ; set only one of them`)
  }
  const given = options[name]
  if (given === undefined || given === 'bypass') return undefined
  if (forFrame !== 'warn' && given !== 'error' && typeof given !== 'function') {
    throw new TypeError(
      `${caller}: option ${name} must be 'bypass', 'error' or a function, got ${String(given)}. To log such requests, set onUnhandledFrame: 'warn'`,
    )
  }
  return async (request, frame, isInPage = false) => {
    if (given === 'error' && isInPage && isPageFile(request)) return false
    const verdicts = new Set<Verdict | 'warn'>()
    const warn = (): void => void verdicts.add('warn')
    const error = (): void => void verdicts.add('error')
    if (typeof forFrame === 'function') verdicts.add(await forFrame({ frame, defaults: { warn, error } }))
    else if (typeof forRequest === 'function') verdicts.add(await verdictOf(forRequest, request))
    else if (given === 'error') error()
    else if (!isAsset(request)) warn()

    const problem = `${request.method} ${withoutQuery(request.url)}: no handler matches it`
    const remedy = 'Add a handler, or set baseUrl if this is the cluster.'
    if (verdicts.has('error')) throw new BlockedError(`Blocked ${problem}, and ${name} rejects it. ${remedy}`)
    if (verdicts.has('warn')) printWarning(`FreshRead: ${problem}. ${remedy}`)
    return verdicts.has('bypass')
  }
}

/** Calls the user's `onUnhandledRequest` function, and explains its TypeError if it expects msw 2's `print` argument. */
async function verdictOf(policy: Exclude<UnhandledRequest, string>, request: Request): Promise<Verdict> {
  try {
    return await policy(request)
  } catch (error) {
    if (isErrorNamed(error, 'TypeError') && policy.length > 1) {
      printWarning(
        "FreshRead: onUnhandledRequest receives only the request. Instead of msw 2's print, return 'error', or use onUnhandledFrame: ({ defaults }) => defaults.warn().",
      )
    }
    throw error
  }
}

/**
 * Whether a request is for a static file. As in MSW, the `warn` policy does not log such requests. A Kubernetes object
 * with a name such as `a.json` does not count as a file.
 */
function isAsset({ method, url }: Request): boolean {
  const { pathname } = new URL(url)
  return method === 'GET' && /\.[a-z][a-z\d]{1,4}$/i.test(pathname) && !isClusterPath(pathname)
}

/**
 * Whether a request is a GET or HEAD of a static file. MSW's `isCommonAssetRequest` is not enough, because it would
 * also accept the DELETE of a ConfigMap named `a.json`.
 */
function isPageFile(request: Request): boolean {
  const isRead = request.method === 'GET' || request.method === 'HEAD'
  const { pathname } = new URL(request.url)
  return isRead && !isObjectPath(pathname) && (pathname.endsWith('.wasm') || msw.isCommonAssetRequest(request))
}

/** Adapts a policy for use in a page, where `error` must still let the page load its own static files. */
export function inPage(policy: UnhandledPolicy | undefined): UnhandledPolicy | undefined {
  return policy && ((request, frame) => policy(request, frame, true))
}

/**
 * Applies a policy to the handshake of a page's Kubernetes socket. Other sockets, such as a development server's, pass.
 * If the policy blocks the socket, the returned promise rejects, because only a rejection stops MSW from connecting the
 * socket.
 */
export async function checkUnhandledSocket(policy: UnhandledPolicy | undefined, frame: Frame): Promise<void> {
  const { client } = (frame.data as { connection: SocketConnection }).connection
  if (policy === undefined || !isClusterSocket(client.url) || !isRealWebSocket()) return
  const request = new Request(toHttpUrl(client.url))
  // Add the handshake request to the frame. In Node, a WebSocket's frame always has a request, so the user's
  // `onUnhandledFrame` function may rely on it in a page too.
  Object.assign(frame.data as object, { request })
  try {
    if (await policy(request, frame)) bypassedSockets.add(client)
  } catch (error) {
    failSocket(client, toError(error))
    // Reject with `undefined`. If the reason were an Error, MSW would emit a second `error` event on the socket.
    return Promise.reject()
  }
}

/** Adapts a policy to `setupWorker()`, where a request can fail only with a network error that has no message. */
export function onUnhandledFrame(policy: UnhandledPolicy | undefined): UnhandledFrame {
  return async ({ frame }) => {
    const { request } = frame.data as { request?: Request }
    if (request === undefined) return checkUnhandledSocket(policy, frame)
    try {
      await policy?.(request, frame)
    } catch (error) {
      if (!(error instanceof BlockedError)) throw error
      frame.errorWith(Response.error())
    }
  }
}
