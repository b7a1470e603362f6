import type { KubeObject } from '@freshread/core'
import { alwaysAllow } from '../../authorization/authorizer.ts'
import { forbidden } from '../../authorization/forbidden.ts'
import type { RequestScope } from '../../request/scope.ts'

/** Throws a 403 if a role or binding grants permissions that the requesting user lacks. */
export async function confirmGrant(
  { host, resource, user, namespace, name }: RequestScope,
  object: KubeObject,
  current: KubeObject | undefined,
): Promise<void> {
  const { group, resource: plural } = resource
  await host.escalation?.confirm({ user, group, resource: plural, namespace, name, object, current })
}

/**
 * Throws a 403 if an update or patch would create the object and the user lacks the `create` permission
 * (`pkg/endpoints/handlers/update.go: withAuthorization`).
 */
export async function confirmCreate({
  host,
  resource,
  user,
  namespace,
  name,
  subresource,
}: RequestScope): Promise<void> {
  if (host.authorizer === alwaysAllow) return
  const { group, version, resource: plural } = resource
  const what = { group, version, resource: plural, subresource: subresource?.name ?? '', namespace, name, path: '' }
  const attributes = { user, verb: 'create', ...what }
  const { allowed, reason } = await host.authorizer.authorize(attributes)
  if (!allowed) throw forbidden(attributes, reason)
}
