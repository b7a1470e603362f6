import { messageOf, nodeModule } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import type { FetchResult } from './response.ts'
import { ownIfFromNetwork } from '../network-error.ts'

/**
 * Calls `fetch`. If it fails because the signal is not Node's own AbortSignal, converts the signal and calls it again.
 * The failed call has sent nothing.
 *
 * This happens with vitest 3 or older, whose jsdom environment replaces `AbortController` but not `fetch`.
 * Converting every signal would break an undici that was loaded under jsdom, because it expects jsdom's class.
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
