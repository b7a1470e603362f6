import type { StatusError } from '@freshread/core'
import { goQuote, newForbidden } from '@freshread/core/apiserver'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'

const ESCAPED: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

/**
 * The 403 error for a request that the authorizer denied
 * (`apiserver: pkg/endpoints/handlers/responsewriters: ForbiddenStatusError`).
 */
export function forbidden(attributes: AuthorizationAttributes, reason: string): StatusError {
  const message = textOf(attributes).replace(/[&<>]/g, (character) => ESCAPED[character]!)
  return newForbidden(attributes, attributes.name, reason === '' ? message : `${message}: ${reason}`)
}

function textOf({ user, verb, group, resource, subresource, namespace, path }: AuthorizationAttributes): string {
  const who = `User ${goQuote(user.username)} cannot ${verb}`
  if (path !== '') return `${who} path ${goQuote(path)}`
  const what = goQuote(subresource === '' ? resource : `${resource}/${subresource}`)
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace ${goQuote(namespace)}`
  return `${who} resource ${what} in API group ${goQuote(group)} ${where}`
}
