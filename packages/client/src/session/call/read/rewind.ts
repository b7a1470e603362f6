import { instantNow } from '../../../lib/instant.ts'
import { isComparable } from '../../../protocol/resource-version.ts'
import { type Attempt, sendCheck } from '../attempt.ts'
import type { Read } from './read.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { metadataOf } from '../../../facts/observe-stream.ts'
import { pinOf } from '../../pin/read-planner.ts'

export function suggestsRewind({ request, pin, log }: Read<AdapterResponse>, last: Attempt<AdapterResponse>): boolean {
  if (!last.reply || request.verb !== 'get' || log.giveUpReason) return false
  // Suspect a storage restore if the read gave up on a pin that the server had not reached. Also suspect one if a 504
  // was followed by an unpinned 404. Unlike an object, a 404 has no version that would reveal the restore.
  const wasMissed = pin.dropReason === 'missed' || pin.dropReason === 'unreachable'
  return wasMissed || (pin.hasReceived504 && last.status === 404 && !pinOf(last.plan))
}

/**
 * Lists one object to check whether a GET's pin timed out because storage was restored from a backup. A list's version
 * reveals a restore, but the application may never send a list itself. A failed check is ignored.
 */
export async function checkForRewind(get: Read<AdapterResponse>): Promise<void> {
  const { request, settings, tracker, address } = get
  const baseline = tracker.baseline({ ...address, name: undefined }, instantNow(settings.clock), true)
  const plan = { url: `${collectionUrl(get)}?limit=1`, resourceVersion: undefined }
  const { body } = await sendCheck(get, plan)
  const version = metadataOf(body)?.resourceVersion
  if (isComparable(version)) tracker.detectRewind(request, baseline, version)
}

function collectionUrl({ url, request }: Read<AdapterResponse>): string {
  const segments = url.replace(/\/?([?#].*)?$/, '').split('/')
  return segments.slice(0, request.subresource ? -2 : -1).join('/')
}
