import { messageOf, nodeModule } from '../lib/platform.ts'
import { onAbort } from '../lib/signal.ts'
import type { FetchResult } from './fetch-response.ts'
import { ownIfFromNetwork } from './network-error.ts'

/**
 * Calls `fetch` with a signal that it accepts. The jsdom environment of vitest 3 and older replaces `AbortController`
 * but not `fetch`, which from Node 24 rejects such a signal before it sends anything. The call is then repeated with one
 * of Node's signals. Converting in advance would break an undici that has loaded with jsdom's classes.
 */
export async function callFetch<Input>(
  fetch: (input: Input, init?: RequestInit) => Promise<Response>,
  input: Input,
  init: RequestInit | undefined,
): Promise<FetchResult> {
  try {
    return { response: await fetch(input, init) }
  } catch (error) {
    const signal = init?.signal
    const util = nodeModule<{ transferableAbortController(): AbortController }>('node:util')
    if (!signal || !util || !messageOf(error).startsWith('RequestInit: Expected signal')) throw ownIfFromNetwork(error)
    const controller = util.transferableAbortController()
    onAbort(signal, () => controller.abort(signal.reason))
    return { response: await fetch(input, { ...init, signal: controller.signal }) }
  }
}
