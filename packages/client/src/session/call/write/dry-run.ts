import { jsonOf } from '../../../lib/platform.ts'
import { type RequestInfo, isUnstoredSubresource } from '../../../protocol/request-path.ts'
import type { AdapterResponse } from '../../exchange.ts'
import type { AttemptInput } from '../attempt.ts'

type Write = Pick<AttemptInput<AdapterResponse>, 'request' | 'exchange'>

/** Whether a write is a dry run or a review, such as a TokenReview, neither of which the server stores. */
export function storesNothing(write: Write): boolean {
  // A proxied request is never a dry run, because the application behind the proxy need not honour `dryRun`.
  if (isUnstoredSubresource(write.request)) return false
  return isReview(write.request) || isDryRun(write)
}

export function isReview({ group, resource }: RequestInfo): boolean {
  return /^auth(entication|orization)\./.test(group) && resource.endsWith('reviews')
}

export function isDryRun({ request, exchange }: Write): boolean {
  const isInQuery = Boolean(request.query.get('dryRun'))
  const isDelete = request.verb.startsWith('delete')
  if (!isDelete && request.subresource !== 'eviction') return isInQuery
  const body = Object(jsonOf(exchange.body)) as DryRunOptions & { deleteOptions?: DryRunOptions }
  if (!isDelete) return isInQuery || Boolean(body.deleteOptions?.dryRun?.length)
  // The server ignores the query of a DELETE that has a body.
  return exchange.body || !exchange.replayable ? Boolean(body.dryRun?.length) : isInQuery
}

interface DryRunOptions {
  readonly dryRun?: readonly unknown[]
}
