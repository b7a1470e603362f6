import { instantNow } from '../../lib/instant.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import { receive, sendAttempt } from './attempt.ts'
import type { Call } from './call.ts'
import type { Answered } from '../exchange.ts'
import { metadataOf } from '../observe-stream.ts'
import { addressOf } from '../tracker/scope-tree.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'

/**
 * Checks whether a GET's pin timed out because storage was restored from a backup. A list's version reveals that, and a
 * session that only sends GETs would never see one. A failed probe is ignored.
 */
export async function probeForRewind(tracker: VersionTracker, get: Call<Answered>): Promise<void> {
  const { request, settings } = get
  const baseline = tracker.baseline({ ...addressOf(request), name: undefined }, instantNow(settings.clock), true)
  const plan = { url: `${collectionUrl(get)}?limit=1`, resourceVersion: undefined }
  const { body } = await receive(get, plan, sendAttempt(get, plan))
  const version = metadataOf(body)?.resourceVersion
  if (isComparable(version)) tracker.detectRewind(request, baseline, version)
}

function collectionUrl({ url, request }: Call<Answered>): string {
  const segments = url.replace(/\/?([?#].*)?$/, '').split('/')
  return segments.slice(0, request.subresource ? -2 : -1).join('/')
}
