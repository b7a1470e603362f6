import type { ReportedEntry } from '@freshread/mock-server'
import { isRead, SERVED, servedOf } from '../served.ts'

/** Says how a read was served, or why any request failed. Undefined for a pending request or a successful write. */
export function explanationOf(entry: ReportedEntry): string | undefined {
  const { status, details } = entry
  const served = servedOf(entry)
  if (served === 'pending') return undefined
  if (entry.reason === 'NoResponse')
    return `${details.isInjected ? 'an injected fault' : 'the server'} broke the connection`
  if (details.isAbandoned) return `the client gave up before the response${status < 400 ? `, which was ${status}` : ''}`
  const retryAfter = details.retryAfter === undefined ? undefined : `with Retry-After: ${details.retryAfter}`
  const advice = retryAfter ?? (status === 429 ? 'without Retry-After' : undefined)
  const cause = causeOf(entry) ?? (isRead(entry) ? SERVED[served][1] : undefined)
  return cause && advice ? `${cause}, ${advice}` : cause
}

function causeOf(entry: ReportedEntry): string | undefined {
  const { status, reason, fallback, details } = entry
  const served = servedOf(entry)
  const { watchError: error } = details
  if (details.isInjected) return `an injected fault returned ${error ? `an ERROR event with ${error.code}` : status}`
  if (reason === 'Throttled') return 'rejected by a throttle that had no free seat'
  if (fallback === 'skipped') return 'rejected because the cache did not catch up in time'
  if (served === 'late') return SERVED.late[1]
  if (error) return `failed with an ERROR event: ${error.code} ${error.reason}, ${error.message}`
  if (served === 'failed' || served === 'refused') return `failed with ${status} ${reason ?? ''}`.trim()
  return undefined
}

/** The versions of a cache that lagged when it responded, and of the storage. */
export function lagOf({ details: { after } }: ReportedEntry): string | undefined {
  if (after?.cache === undefined) return undefined
  return `at version ${after.cache}${after.storage === undefined ? '' : `, with storage at ${after.storage}`}`
}
