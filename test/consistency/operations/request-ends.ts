import type { FreshReadSession, RequestInfo } from '@freshread/client'

/** Follows a session. The returned function describes each request that has not had exactly one `end`, as its last event. */
export function checkEnds(session: FreshReadSession): () => string[] {
  const histories = new Map<RequestInfo, string[]>()
  for (const name of ['try', 'retry', 'wait', 'give-up', 'end'] as const) {
    session.on(name, ({ request, result }: { request: RequestInfo; result?: string }) => {
      if (!histories.has(request)) histories.set(request, [])
      histories.get(request)!.push(result ?? name)
    })
  }
  // An operation can give up on a request that the session has never seen, such as a handshake.
  const valid = /^((try|retry|wait) )+(succeeded|(give-up )*(failed|aborted))$|^give-up$/
  return () =>
    [...histories]
      .filter(([, events]) => !valid.test(events.join(' ')))
      .map(([{ verb, resource }, events]) => `${verb} ${resource}: ${events.join(' ')}`)
}
