import type { Answered, Exchange } from './exchange.ts'
import { type Metadata, hearList, hearWatch } from './observe-stream.ts'
import type { Knowledge, Moment } from './version-tracker.ts'
import { jsonOf } from '../lib/platform.ts'
import { type RequestInfo, isObjectRead, isPassedOn } from '../protocol/request-path.ts'
import { isComparable } from '../protocol/resource-version.ts'

interface Body {
  readonly metadata?: Metadata & { readonly deletionTimestamp?: unknown; readonly finalizers?: unknown }
  readonly dryRun?: readonly unknown[]
}

/** What came of a request that was sent. */
export interface Told {
  readonly sent?: Moment
  /** The HTTP status; 0 when there was no answer. */
  readonly status: number
  /** The answer, where it is JSON and none that the caller reads as it comes. */
  readonly body?: unknown
}

/**
 * Takes note of what a write did, was refused for, or may have done. Answers the version that reflects it, `''` where none
 * tells, `undefined` if nothing was written.
 */
export function learnFromWrite(
  knowledge: Knowledge,
  request: RequestInfo,
  given: unknown,
  { sent, status, body }: Told,
): string | undefined {
  const { verb, subresource, resource, query } = request
  const isRefused = status === 404 || status === 409
  const asked = jsonOf(given) as Body | undefined
  const isDry = query.get('dryRun') || (verb.startsWith('delete') && asked?.dryRun?.length)
  if (isPassedOn(request) || isDry || (status >= 400 && status < 500 && !isRefused)) return undefined
  // What these did has no resource version: an eviction is a delete, a binding an update.
  const isUntold = verb === 'deletecollection' || /^(eviction|bindings?)$/.test(subresource || resource)
  if (status && status < 400 && !isUntold) {
    const { metadata = {} } = Object(body) as Body
    if (isComparable(metadata.resourceVersion)) {
      knowledge.saw(request, metadata, sent)
      // An update that takes the last finalizer off deletes, and answers with the version from before.
      if (verb === 'delete' || !metadata.deletionTimestamp || metadata.finalizers) return metadata.resourceVersion
    } else if (verb !== 'delete' && body) return undefined
  }
  // The old way to bind a pod is to create a binding of its name.
  const about = resource === 'bindings' ? { ...request, resource: 'pods' } : request
  knowledge.changed(about, request.name || (verb === 'create' ? String(asked?.metadata?.name ?? '') : ''))
  return isRefused ? undefined : ''
}

/** Takes note of what a read shows. Answers what the caller is to be given: a list or a watch is heard as it passes. */
export function learnFromRead<A extends Answered>(
  knowledge: Knowledge,
  request: RequestInfo,
  exchange: Exchange<A>,
  { sent, status, body }: Told,
  answer: A,
): A {
  const { verb } = request
  if (verb === 'get' && isObjectRead(request) && (status < 300 || status === 404)) {
    const { metadata } = Object(body) as Body
    // Neither an absence nor a body that cannot be read has a version.
    if (metadata && status !== 404) knowledge.saw(request, metadata, sent)
    else knowledge.changed(request)
  }
  if (verb === 'get' || status >= 300) return answer
  const heard = verb === 'list' && knowledge.handedOut(request)
  const listener = heard
    ? hearList((metadata) => {
        heard()
        knowledge.saw(request, metadata, sent)
      })
    : hearWatch((metadata) => knowledge.saw(request, metadata))
  return exchange.heard(answer, listener)
}
