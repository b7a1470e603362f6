import { goQuote, newBadRequest } from '@freshread/core/apiserver'
import { headerText } from '../../endpoints/wire/header-text.ts'
import type { KubeRequest } from '../../endpoints/wire/message.ts'
import { percentDecode } from '../../endpoints/wire/query.ts'

/** Whom a request wants to be taken for, as its headers say it. */
export interface WantedUser {
  readonly username: string
  readonly uid: string
  readonly groups: readonly string[]
  readonly extra: ReadonlyMap<string, readonly string[]>
}

const EXTRA = 'impersonate-extra-'

/**
 * Reads the headers that begin with `Impersonate-` (`apiserver: pkg/endpoints/filters/impersonation:
 * processImpersonationHeaders`). Throws the 400 for a request that names all but the user.
 *
 * @returns undefined when there is none
 */
export function wantedUser(headers: KubeRequest['headers']): WantedUser | undefined {
  if (!impersonates(headers)) return undefined
  const header = (name: string): string => headerText(headers[name] ?? '')
  const username = header('impersonate-user')
  const uid = header('impersonate-uid')
  const groups = listed(header('impersonate-group')).filter((group) => group !== '')
  const extra = extraOf(headers)
  if (username !== '') return { username, uid, groups, extra }
  if (uid === '' && groups.length === 0 && extra.size === 0) return undefined
  const wanted = `&user.DefaultInfo{Name:"", UID:${goQuote(uid)}, Groups:${goStrings(groups)}, Extra:${goExtra(extra)}}`
  throw newBadRequest(`requested ${wanted} without impersonating a user name`)
}

/** The values of a header that may be there several times. */
function listed(values: string): readonly string[] {
  return values.split(',').map((value) => value.trim())
}

/** Whether any header is about that, which hardly any request has. */
function impersonates(headers: KubeRequest['headers']): boolean {
  for (const name in headers) if (name.startsWith('impersonate-')) return true
  return false
}

/** `Impersonate-Extra-…` headers by what follows, which may be escaped. */
function extraOf(headers: KubeRequest['headers']): WantedUser['extra'] {
  const found = Object.entries(headers).filter(([name]) => name.startsWith(EXTRA))
  return new Map(
    found.map(([name, values]) => {
      const key = name.slice(EXTRA.length)
      return [percentDecode(key) ?? key, listed(values ?? '')]
    }),
  )
}

/** A Go `[]string` as `%#v` prints it. */
function goStrings(values: readonly string[]): string {
  return values.length === 0 ? '[]string(nil)' : `[]string{${values.map(goQuote).join(', ')}}`
}

function goExtra(extra: WantedUser['extra']): string {
  if (extra.size === 0) return 'map[string][]string(nil)'
  const keys = [...extra.keys()].sort()
  return `map[string][]string{${keys.map((key) => `${goQuote(key)}:${goStrings(extra.get(key)!)}`).join(', ')}}`
}
