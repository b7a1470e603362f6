import { newBadRequest, newForbidden } from '@freshread/core/apiserver'
import { admitConnect } from '../../admission/connect.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { containerRef, isOnNode, podRef, readParent, refuseDryRun } from './pod-target.ts'

/** Serves `exec`, `attach` and `portforward`. */
export async function podConnect(requested: RequestScope): Promise<VerbResult> {
  refuseDryRun(requested)
  const scope = await admitConnect(requested)
  await authorizeCreate(scope)
  const pod = await readParent(scope)
  const container = scope.subresource?.name === 'portforward' ? undefined : containerRef(scope, pod)
  if (!(await isOnNode(scope, pod))) throw newBadRequest(`pod ${scope.name} does not have a host assigned`)
  const runtime = await scope.host.nodeRuntime?.()
  if (runtime === undefined) {
    if (scope.request.headers['upgrade'] === undefined) throw newBadRequest('Upgrade request required')
    throw newBadRequest(`pod ${scope.name} is not running: start the server with cluster: true or --cluster`)
  }
  const { connectToNode, upgradeThrough } = await import('../streams/node-connection.ts')
  const node = await connectToNode(scope, runtime, podRef(pod))
  if (container === undefined) {
    const { portForward } = await import('../streams/port-forward.ts')
    return { type: 'stream', response: upgradeThrough(node, () => portForward(scope, runtime, podRef(pod))) }
  }
  const { remoteCommand } = await import('../streams/remote-command.ts')
  return { type: 'stream', response: upgradeThrough(node, () => remoteCommand(scope, runtime, container)) }
}

/**
 * Throws a 403 if the user lacks the `create` verb on the subresource. A WebSocket handshake is a GET, but since
 * Kubernetes 1.35 it also requires `create` (`pod/rest: ensureAuthorizedForVerb`).
 */
async function authorizeCreate(scope: RequestScope): Promise<void> {
  const { host, user, namespace, name } = scope
  if (scope.request.method !== 'GET' || host.emulatedMinor < 35) return
  const { group, version, resource } = scope.resource
  const subresource = scope.subresource!.name
  const attributes = { user, verb: 'create', group, version, resource, subresource, namespace, name, path: '' }
  const { allowed, reason } = await host.authorizer.authorize(attributes)
  if (!allowed) throw newForbidden(scope.resource, name, reason)
}
