import { jsonOf } from '../../lib/platform.ts'
import type { Answered } from '../exchange.ts'
import type { AttemptInput } from './attempt.ts'

export function isDryRun({ request, exchange }: AttemptInput<Answered>): boolean {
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
