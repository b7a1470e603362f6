import type { RunLog } from '../sessions/run-log.ts'
import type { Journal, Operation } from './journal.ts'
import type { MeteredRequest } from './meter.ts'

/** The sender name under which the meter records a user's requests. */
export function userSender(user: string): string {
  return `user ${user}`
}

export function isUser(sender: string): boolean {
  return sender.startsWith(userSender(''))
}

/**
 * Checks that other users' tokens do not slow down a user's live GETs (cost rule 4). If all of the user's earlier calls
 * returned a version, the GET must carry a resourceVersion. A GET without one would have to wait for storage.
 */
export function checkPins({ operations }: Journal, requests: readonly MeteredRequest[], log: RunLog): void {
  for (const read of operations) {
    if (read.kind !== 'live' || read.keys.length > 1 || !read.known.every(hasVersion)) continue
    const unpinned = requests.find(
      ({ sender, kind, sent, text }) =>
        sender === userSender(read.caller) &&
        kind === 'get' &&
        sent.order > read.began.order &&
        sent.order < read.ended.order &&
        !text.includes('resourceVersion='),
    )
    if (unpinned) log.fail('cost rule 4', read.endLine, `${read.caller} sent ${unpinned.text} without a pin`, read.line)
  }
}

function hasVersion(call: Operation): boolean {
  if (call.kind === 'write') return call.outcome === 'ok' && !/delete|evict|remove/.test(call.how)
  return call.kind === 'live' && call.keys.length === 1 && call.items?.length === 1
}
