import { StatusError } from '@freshread/core'
import { WarningRecorder } from '../../apiserver/wire/headers.ts'
import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { alwaysAllow } from '../../apiserver/authorization/authorizer.ts'
import type { VerbHost } from '../../apiserver/request/scope.ts'
import { Arguments } from './arguments.ts'

/** The control routes that never need admin credentials, because they neither reveal nor change objects. */
const OPEN_ROUTES: ReadonlySet<string> = new Set([
  'state',
  'caches',
  'freeze',
  'deliver',
  'thaw',
  'lag',
  'compact',
  'restart',
  'snapshot',
  'failNext',
  'fail',
  'latency',
  'clearFaults',
  'dropWatches',
])

const EVERYTHING = {
  verb: '*',
  group: '*',
  version: '*',
  resource: '*',
  subresource: '',
  namespace: '',
  name: '',
  path: '',
}

/** How a server authenticates and authorizes requests. */
export type AccessControl = Pick<VerbHost, 'authenticator' | 'authorizer'>

/** Whether a control route needs admin credentials. If the server accepts anonymous requests, every route is open. */
export function needsAdmin({ authenticator }: AccessControl, route: string, request: KubeRequest): boolean {
  return authenticator.requiresCredentials && (!OPEN_ROUTES.has(route) || setsEffect(route, request))
}

/** A fault with an `effect` can repeat or reorder another user's write, and so change objects. */
function setsEffect(route: string, request: KubeRequest): boolean {
  if (route !== 'fail' && route !== 'failNext') return false
  try {
    return new Arguments(request).fault().effect !== undefined
  } catch {
    // The route parses the same arguments, and reports the error.
    return false
  }
}

/** Returns `undefined` if the request comes from a cluster admin. Otherwise returns the status to reject it with. */
export async function rejectUnlessAdmin(
  { authenticator, authorizer }: AccessControl,
  request: KubeRequest,
): Promise<401 | 403 | undefined> {
  try {
    const user = await authenticator.authenticateRequest(request, new WarningRecorder())
    if (user.groups.includes('system:masters')) return undefined
    return authorizer !== alwaysAllow && (await authorizer.authorize({ user, ...EVERYTHING })).allowed ? undefined : 403
  } catch (error) {
    if (error instanceof StatusError && error.code === 401) return 401
    throw error
  }
}
