import type { Answered, Exchange } from './exchange.ts'
import type { Metadata } from './observe-stream.ts'
import type { Knowledge } from './version-tracker.ts'
import { jsonOf } from '../lib/platform.ts'
import type { RequestInfo } from '../protocol/request-path.ts'

/**
 * Asks whether a server went back in time, which who only GETs would never see: a list's version shows it. Sent as the
 * GET of `exchange` was.
 */
export async function lookForRewind<A extends Answered>(
  knowledge: Knowledge,
  exchange: Exchange<A>,
  request: RequestInfo,
): Promise<void> {
  const { version } = knowledge.moment({ ...request, name: '' })
  const [path] = exchange.url.split(/[?#]/)
  const collection = path!
    .split('/')
    .slice(0, request.subresource ? -2 : -1)
    .join('/')
  const answer = await exchange.send(`${collection}?limit=1`)
  const { metadata } = Object(jsonOf(await exchange.read(answer))) as { metadata?: Metadata }
  knowledge.isRewound(request, version, metadata?.resourceVersion)
}
