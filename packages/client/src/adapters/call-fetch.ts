import { messageOf, nodeModule } from '../lib/platform.ts'
import { onAbort } from '../lib/signal.ts'
import type { FetchResult } from './fetch-response.ts'
import { ownIfFromNetwork } from './network-error.ts'

/**
 * Calls `fetch`. If `fetch` rejects the signal's class, which it does before sending, retries with a native Node
 * signal.
 *
 * This happens from Node 24 in the jsdom environment of vitest 3 and older, which replaces `AbortController` but not
 * `fetch`. The signal is not converted in advance, because an undici that was loaded under jsdom expects jsdom's class.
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
