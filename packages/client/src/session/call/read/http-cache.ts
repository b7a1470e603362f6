// Decides which attempts skip a browser's HTTP cache. There are three cases:
//
// - The page is loading after Back. Browsers then use stored responses without asking the server.
// - A read at version 0 goes without a pin. Later reads have other URLs, so they never replace its stored response, and
//   the Back button would restore a list from before the session's writes.
// - A pinned URL is already in flight. Chromium sends identical GETs one at a time, and each can wait three seconds.
//
// Skipping the cache for every read would cost a preflight each time, and lose a gateway's ETags.
import { isBrowser, nodeModule } from '../../../lib/platform.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { isObjectRead } from '../../../protocol/request-path.ts'
import { ANY_VERSION } from '../../../protocol/resource-version.ts'
import type { AttemptResponse } from '../../../failures/classify.ts'
import type { AdapterResponse, CacheBypass } from '../../exchange.ts'
import type { Try } from '../../../failures/history.ts'
import { type Plan, pinOf } from '../../pin/read-planner.ts'
import type { Call } from '../call.ts'

const CACHE_HEADERS = ['cache-control', 'pragma']

/** The pinned URLs that await a response through the HTTP cache, which all sessions of a page share. */
const urlsInFlight = /* @__PURE__ */ new Set<string>()
/** The attempts that XHR has sent with `Cache-Control`, and whether each was aborted or timed out. */
const plansWithHeader = /* @__PURE__ */ new WeakMap<Plan, () => boolean>()

/** Calls `send` for one attempt, and passes it a bypass if the attempt must skip the HTTP cache. */
export function withCacheBypass<A>(
  read: Call<AdapterResponse>,
  plan: Plan,
  send: (bypass?: CacheBypass) => Promise<A>,
): Promise<A> {
  if (!hasHttpCache() || !mayChooseCacheMode(read)) return send()
  const isRestoring = mayBeRestoringPage()
  if (!isRestoring && !choosesVersion(read, plan)) return send()
  if (isRestoring || !pinOf(plan) || urlsInFlight.has(plan.url))
    return send({
      mayUseHeader: !followsNetworkError(read),
      onHeader: (wasEnded) => void plansWithHeader.set(plan, wasEnded),
    })
  const reply = send()
  urlsInFlight.add(plan.url)
  return reply.finally(() => urlsInFlight.delete(plan.url))
}

/** Whether the session's own header may have caused a failure, which then says nothing about the server. */
export function mayHaveFailedPreflight(plan: Plan, { status, outcome }: AttemptResponse): boolean {
  return isNetworkError({ status, outcome: outcome.kind }) && plansWithHeader.get(plan)?.() === false
}

function hasHttpCache(): boolean {
  // happy-dom resembles a browser, but runs in Node.
  return isBrowser() && !nodeModule('node:util')
}

function mayBeRestoringPage(): boolean {
  // A worker has no entry. `readyState` cannot replace `loadEventEnd`, as it is `complete` in a `load` listener.
  const { type, loadEventEnd } = fieldsOf(performance.getEntriesByType?.('navigation' as never)?.[0])
  // A frame inherits the cache mode of its parent, whose type of navigation it may not be allowed to read.
  return loadEventEnd === 0 && (type === 'back_forward' || fieldsOf(globalThis).top !== globalThis)
}

function mayChooseCacheMode({ settings, exchange, isApplicationRoute }: Call<AdapterResponse>): boolean {
  return !isApplicationRoute && settings.pin !== false && !CACHE_HEADERS.some((name) => exchange.headers?.get(name))
}

/** Whether the caller has left the version of this attempt to the session. */
function choosesVersion({ request }: Call<AdapterResponse>, plan: Plan): boolean {
  return isObjectRead(request) && (!!pinOf(plan) || request.query.get('resourceVersion') === ANY_VERSION)
}

/** A header fails the preflight after a redirect to another origin, which looks like any other network error. */
function followsNetworkError({ log }: Call<AdapterResponse>): boolean {
  return isNetworkError(log.tries.at(-1))
}

function isNetworkError(attempt: Pick<Try, 'status' | 'outcome'> | undefined): boolean {
  // An attempt that the session has abandoned also has the status 0.
  return attempt?.status === 0 && attempt.outcome !== 'behind'
}
