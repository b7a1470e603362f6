import { goQuote, newBadRequest } from '@freshread/core/apiserver'
import { headerText } from '../../wire/header-text.ts'
import type { KubeRequest } from '../../wire/message.ts'
import { percentDecode } from '../../wire/query.ts'

/** The user that a request's `Impersonate-*` headers specify. */
export interface ImpersonationRequest {
  readonly username: string
  readonly uid: string
  readonly groups: readonly string[]
  readonly extra: ReadonlyMap<string, readonly string[]>
}

const EXTRA = 'impersonate-extra-'

/**
 * Parses the `Impersonate-*` headers (`apiserver: pkg/endpoints/filters/impersonation: processImpersonationHeaders`).
 * Throws a 400 if they specify a UID, groups or extra without a username.
 *
 * @returns undefined if the request does not impersonate a user
 */
export function parseImpersonationHeaders(request: KubeRequest): ImpersonationRequest | undefined {
  if (!impersonates(request.headers)) return undefined
  const [username = ''] = valuesOf(request, 'impersonate-user')
  const [uid = ''] = valuesOf(request, 'impersonate-uid')
  const groups = valuesOf(request, 'impersonate-group')
  const extra = extraOf(request)
  if (username !== '') return { username, uid, groups, extra }
  if (uid === '' && groups.length === 0 && extra.size === 0) return undefined
  const wanted = `&user.DefaultInfo{Name:"", UID:${goQuote(uid)}, Groups:${goStrings(groups)}, Extra:${goExtra(extra)}}`
  throw newBadRequest(`requested ${wanted} without impersonating a user name`)
}

/** Returns one value for each occurrence of a header. Like Go, it does not split a value at commas. */
function valuesOf({ headers, repeatedHeaders }: KubeRequest, name: string): readonly string[] {
  const value = headers[name]
  return value === undefined ? [] : (repeatedHeaders?.[name] ?? [value]).map(headerText)
}

/** Whether there is any `Impersonate-*` header. Most requests have none, so this check lets them skip the parsing. */
function impersonates(headers: KubeRequest['headers']): boolean {
  for (const name in headers) if (name.startsWith('impersonate-')) return true
  return false
}

/** Returns the values of the `Impersonate-Extra-KEY` headers, by percent-decoded KEY. */
function extraOf(request: KubeRequest): ImpersonationRequest['extra'] {
  const extra = new Map<string, readonly string[]>()
  for (const name in request.headers) {
    if (!name.startsWith(EXTRA)) continue
    const escaped = name.slice(EXTRA.length)
    const key = percentDecode(escaped) ?? escaped
    extra.set(key, [...(extra.get(key) ?? []), ...valuesOf(request, name)])
  }
  return extra
}

/** A Go `[]string` as `%#v` prints it. */
function goStrings(values: readonly string[]): string {
  return values.length === 0 ? '[]string(nil)' : `[]string{${values.map(goQuote).join(', ')}}`
}

function goExtra(extra: ImpersonationRequest['extra']): string {
  if (extra.size === 0) return 'map[string][]string(nil)'
  const keys = [...extra.keys()].sort()
  return `map[string][]string{${keys.map((key) => `${goQuote(key)}:${goStrings(extra.get(key)!)}`).join(', ')}}`
}
