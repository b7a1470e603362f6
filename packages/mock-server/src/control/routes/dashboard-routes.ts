// Routes under `/_freshread/dashboard/`. They are not public API and may change freely, because the dashboard page and
// the server are always built together.
import type { KVEvent } from '@freshread/core'
import { messageOf } from '@freshread/core/apiserver'
import { alwaysAllow } from '../../apiserver/authorization/authorizer.ts'
import { WarningRecorder } from '../../apiserver/wire/headers.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import type { AccessControl } from './access.ts'
import { Arguments } from './arguments.ts'
import type { Control } from '../control.ts'
import { exemptRequests } from '../faults/exempt-requests.ts'
import type { Faults } from '../faults/faults.ts'

export interface DashboardTarget {
  readonly access: AccessControl
  readonly cluster: { readonly enabled: boolean }
  readonly controllers: readonly string[]
  readonly control: Pick<Control, 'dropWatches'>
  readonly openWatches: number
  readonly faults: Pick<Faults, 'active' | 'remove'>
  handle(request: KubeRequest): Promise<KubeResponse>
  /** The changes that a resource's cache has not received, with keys of the form `namespace/name` or `name`. */
  heldChanges(resource: string): readonly HeldChange[]
  /** The number of open client watches of a resource. */
  watchesOf(resource: string): number
}

export interface HeldChange {
  readonly key: string
  readonly event: KVEvent
}

export interface DashboardInfo {
  /** Differs after the server's process has restarted. */
  readonly serverId: string
  readonly hasCluster: boolean
  readonly hasNamespaceController: boolean
  readonly hasGarbageCollector: boolean
  /** Whether the API refuses a client without credentials, or leaves it to an authorizer as `system:anonymous`. */
  readonly needsCredentials: boolean
  /** Whether the API treats the browser as `system:anonymous`. */
  readonly isAnonymous: boolean
}

/** How storage differs from the cache for one object. */
export type Difference = 'created' | 'changed' | 'deleted'

const FORWARD = /^(admin|sample)(\/.*)$/s
const REMOVE_FAULT = /^faults\/(\d+)\/remove$/

const serverIds = new WeakMap<DashboardTarget, string>()

/**
 * Serves a dashboard route, or returns `undefined` if the route is unknown. This function does not check access, so the
 * caller must first apply the same admin check as for the `load` and `dump` routes.
 */
export async function respondDashboard(
  server: DashboardTarget,
  route: string,
  request: KubeRequest,
): Promise<KubeResponse | undefined> {
  const [, sender, path] = FORWARD.exec(route) ?? []
  if (path !== undefined) {
    // Forward the request to the Kubernetes API with the admin token, because the browser lacks the kubeconfig's
    // credentials. The journal records it like any other request, and faults apply unless it is a sample.
    const headers = { ...request.headers, authorization: `Bearer ${server.access.authenticator.adminToken}` }
    const forwarded = { ...request, path, headers }
    if (sender === 'sample') exemptRequests.add(forwarded)
    return server.handle(forwarded)
  }
  const [, faultId] = REMOVE_FAULT.exec(route) ?? []
  if (faultId !== undefined && request.method === 'POST') {
    server.faults.remove(Number(faultId))
    return json(server.faults.active())
  }
  if (route === 'dropWatches' && request.method === 'POST') return dropWatches(server, request)
  if (request.method !== 'GET') return undefined
  if (route === 'faults') return json(server.faults.active())
  if (route === 'info') return json(await infoOf(server, request))
  if (route !== 'differences') return undefined
  const resources = new URLSearchParams(request.query).getAll('resource')
  return json(resources.map((resource) => differencesOf(server.heldChanges(resource))))
}

/** Like the public route, but returns the number of watches. */
function dropWatches(server: DashboardTarget, request: KubeRequest): KubeResponse {
  try {
    const options = new Arguments(request).dropOptions()
    const count = options.resource === undefined ? server.openWatches : server.watchesOf(options.resource)
    server.control.dropWatches(options)
    return json(count)
  } catch (error) {
    return json({ message: messageOf(error) }, 400)
  }
}

async function infoOf(server: DashboardTarget, request: KubeRequest): Promise<DashboardInfo> {
  const { access, cluster, controllers } = server
  const isAnonymous = await isAnonymousRequest(access, request)
  return {
    serverId: serverIds.getOrInsertComputed(server, () => Math.random().toString(36).slice(2)),
    hasCluster: cluster.enabled,
    hasNamespaceController: cluster.enabled || controllers.includes('namespace'),
    hasGarbageCollector: controllers.includes('garbagecollector'),
    needsCredentials: access.authenticator.requiresCredentials || (isAnonymous && access.authorizer !== alwaysAllow),
    isAnonymous,
  }
}

async function isAnonymousRequest({ authenticator }: AccessControl, request: KubeRequest): Promise<boolean> {
  try {
    const { username } = await authenticator.authenticateRequest(request, new WarningRecorder())
    return username === 'system:anonymous'
  } catch {
    // Ignore the authentication failure here. The page shows the error when its own API requests are rejected.
    return false
  }
}

function differencesOf(changes: readonly HeldChange[]): (readonly [key: string, difference: Difference])[] {
  const objects = new Map<string, { readonly isCached: boolean; readonly isStored: boolean }>()
  for (const { key, event } of changes) {
    const isCached = objects.get(key)?.isCached ?? event.previous !== undefined
    objects.set(key, { isCached, isStored: event.type !== 'delete' })
  }
  return [...objects]
    .filter(([, { isCached, isStored }]) => isCached || isStored)
    .map(([key, { isCached, isStored }]) => [key, isCached ? (isStored ? 'changed' : 'deleted') : 'created'])
}

function json(value: unknown, status = 200): KubeResponse {
  const headers = { 'content-type': 'application/json', 'cache-control': 'no-store' }
  return { status, headers, body: new TextEncoder().encode(JSON.stringify(value)) }
}
